package io.quorate.node.config;

import io.quorate.cluster.HttpUrl;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a backup's members with the configured ones. Membership changes do not update the
 * variables, so those may still name a node that was replaced long ago.
 */
public final class BackupMembers {

  private BackupMembers() {}

  /** The nodes that the variables would form a cluster of; empty if they do not name them all. */
  public static List<String> configured(Environment environment) {
    Optional<String> withFollowers =
        environment
            .get(Variable.NODE_URL)
            .flatMap(own -> environment.get(Variable.FOLLOWER_URLS).map(rest -> own + "," + rest));
    return environment.get(Variable.CLUSTER_URLS).or(() -> withFollowers).stream()
        .flatMap(urls -> Stream.of(urls.split(",", -1)))
        .map(String::strip)
        .filter(url -> !url.isEmpty())
        .toList();
  }

  /** Says how the lists differ; empty if they have the same nodes, or one is unknown. */
  public static Optional<String> difference(List<String> backup, List<String> configured) {
    List<String> differences = new ArrayList<>();
    missing(configured, backup).ifPresent(urls -> differences.add("adds " + urls));
    missing(backup, configured).ifPresent(urls -> differences.add("lacks " + urls));
    if (backup.isEmpty() || configured.isEmpty() || differences.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the configuration differs from the backup's members: it "
            + String.join(" and ", differences));
  }

  private static Optional<String> missing(List<String> urls, List<String> in) {
    return urls.stream()
        .filter(url -> in.stream().noneMatch(other -> HttpUrl.areSame(url, other)))
        .reduce((first, second) -> first + "," + second);
  }
}
