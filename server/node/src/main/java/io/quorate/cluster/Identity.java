package io.quorate.cluster;

import io.quorate.core.data.Membership;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node's name, addresses and process identity.
 *
 * @param id the node's name
 * @param clientUrl the configured or derived URL for clients, without a slash at the end
 * @param isGuessed whether both URLs have a host's or container's name, for lack of a setting
 * @param nodeUrl where other nodes reach it
 * @param clusterUrls the nodes of a new cluster, as configured; empty if there is no such list
 * @param transport {@code epoll}, {@code io_uring} or {@code nio}
 * @param incarnation random
 * @param startedNanos when the node started, {@link System#nanoTime}
 */
public record Identity(
    String id,
    String clientUrl,
    boolean isGuessed,
    String nodeUrl,
    List<HttpUrl> clusterUrls,
    String transport,
    long incarnation,
    long startedNanos) {

  /**
   * The URL that the node advertises to clients. Other machines may not resolve a guessed name, or
   * may find another server there. So a member prefers the URL at which its peers reach it, unless
   * that is a loopback URL, which serves only the clients on this machine.
   *
   * @param members null if the node is in no cluster
   */
  public String advertiseUrl(@Nullable Membership members) {
    if (!isGuessed || members == null || members.isRemoved()) {
      return clientUrl;
    }
    return Optional.of(members.urls().get(members.self()))
        .filter(url -> !url.equals(clientUrl))
        .flatMap(HttpUrl::parse)
        .filter(url -> !url.isLoopback())
        .map(url -> clientUrl.startsWith("https:") ? url.encrypted() : url)
        .map(HttpUrl::toString)
        .orElse(clientUrl);
  }

  public String incarnationHex() {
    return String.format(Locale.ROOT, "%016x", incarnation);
  }

  public long uptimeMillis() {
    return (System.nanoTime() - startedNanos) / 1_000_000;
  }
}
