package io.quorate.peer.convergence;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.peer.convergence.Convergence.Difference;
import io.quorate.peer.convergence.Convergence.FollowerDigest;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import io.quorate.peer.convergence.DigestFormat.KeyDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares every follower with the leader by digests, each computed from stored bytes, and only if
 * the applied version is the last one on both sides. Blocks, so it runs on a separate thread.
 */
public final class ConvergenceCheck {

  private static final int MAX_DIFFERENCES = 20;

  /** The queries that the check sends to the nodes. Each call blocks for a bounded time. */
  public interface Nodes {

    /** The current state of the leader and its followers. */
    ClusterState clusterState();

    BucketSums leaderSums();

    /** Empty when the follower does not respond. */
    Optional<BucketSums> followerSums(int follower);

    Map<Key, KeyDigest> leaderBucket(int bucket);

    /** Empty when the follower does not respond. */
    Optional<Map<Key, KeyDigest>> followerBucket(int follower, int bucket);
  }

  /**
   * The state of the leader, and of its followers in the order of its configuration.
   *
   * @param leading whether the leadership still lasts
   */
  public record ClusterState(
      String leaderId, boolean leading, long epoch, long lastVersion, List<Follower> followers) {

    /**
     * One follower.
     *
     * @param caughtUp whether the follower has acknowledged all through the last version
     * @param problem why the follower is unavailable for quorums; null when it is available
     */
    public record Follower(
        String id, boolean connected, boolean caughtUp, @Nullable String problem) {}

    boolean allCaughtUp() {
      return followers.stream().allMatch(follower -> follower.connected() && follower.caughtUp());
    }
  }

  private final Nodes nodes;

  public ConvergenceCheck(Nodes nodes) {
    this.nodes = nodes;
  }

  /**
   * Compares once, and returns the result or what prevents one. A comparison that began in one
   * leadership is not reported for another.
   */
  public Convergence compare() {
    ClusterState before = nodes.clusterState();
    if (!before.leading()) {
      return ended(before);
    }
    Convergence found = compare(before);
    return nodes.clusterState().leading() ? found : ended(before);
  }

  /** The result for a leadership that has ended: unknown. */
  static Convergence ended(ClusterState before) {
    return new Convergence(
        null,
        before.lastVersion(),
        before.epoch(),
        0,
        null,
        before.followers().stream()
            .map(follower -> new FollowerDigest(follower.id(), null, null, null, null))
            .toList(),
        List.of(),
        "the leadership of epoch " + before.epoch() + " has ended");
  }

  private Convergence compare(ClusterState before) {
    BucketSums leader = nodes.leaderSums();
    List<Optional<BucketSums>> followers = new ArrayList<>();
    for (int follower = 0; follower < before.followers().size(); follower++) {
      boolean connected = before.followers().get(follower).connected();
      followers.add(connected ? nodes.followerSums(follower) : Optional.empty());
    }
    boolean quiet =
        nodes.clusterState().lastVersion() == before.lastVersion()
            && leader.lastVersion() == before.lastVersion();
    List<FollowerDigest> digests = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    boolean allEqual = true;
    for (int follower = 0; follower < followers.size(); follower++) {
      String id = before.followers().get(follower).id();
      BucketSums sums = followers.get(follower).orElse(null);
      Boolean equal = (quiet && sums != null) ? equal(leader, sums) : null;
      if (equal == null && quiet) {
        problems.add(whyNotComparable(before.followers().get(follower), sums, leader));
      }
      allEqual &= equal == null || equal;
      digests.add(
          sums == null
              ? new FollowerDigest(id, null, null, null, null)
              : new FollowerDigest(id, sums.appliedVersion(), sums.keys(), sums.digest(), equal));
    }
    Verdict verdict = verdict(quiet, allEqual, problems);
    List<Difference> differences =
        Boolean.FALSE.equals(verdict.converged())
            ? differences(before, leader, followers)
            : List.of();
    return new Convergence(
        verdict.converged(),
        before.lastVersion(),
        before.epoch(),
        leader.keys(),
        leader.digest(),
        digests,
        differences,
        verdict.reason());
  }

  private record Verdict(@Nullable Boolean converged, @Nullable String reason) {}

  private static Verdict verdict(boolean quiet, boolean allEqual, List<String> problems) {
    if (!quiet) {
      return new Verdict(null, "writes are still in progress");
    }
    if (!allEqual) {
      return new Verdict(false, "followers have different data than the leader");
    }
    return problems.isEmpty()
        ? new Verdict(true, null)
        : new Verdict(null, String.join("; ", problems));
  }

  /**
   * Null when the two cannot be compared, because the follower is at another version or in another
   * leadership.
   */
  private static @Nullable Boolean equal(BucketSums leader, BucketSums follower) {
    boolean comparable =
        isOfSameLeadership(leader, follower)
            && follower.appliedVersion() == follower.lastVersion()
            && follower.lastVersion() == leader.lastVersion();
    return comparable ? (Boolean) follower.digest().equals(leader.digest()) : null;
  }

  private static boolean isOfSameLeadership(BucketSums leader, BucketSums follower) {
    return follower.leadership().equals(leader.leadership())
        && !leader.leadership().equals(Leadership.NONE);
  }

  private static String whyNotComparable(
      ClusterState.Follower follower, @Nullable BucketSums sums, BucketSums leader) {
    if (sums == null) {
      String problem = follower.problem();
      return follower.id() + " " + (problem == null ? "is unreachable" : problem);
    }
    if (!isOfSameLeadership(leader, sums)) {
      return follower.id() + " follows another leader, or none";
    }
    return follower.id()
        + " has applied all writes up to version "
        + sums.appliedVersion()
        + " of "
        + leader.lastVersion();
  }

  private List<Difference> differences(
      ClusterState state, BucketSums leader, List<Optional<BucketSums>> followers) {
    List<Difference> differences = new ArrayList<>();
    for (int bucket = 0; bucket < StoreDigester.BUCKETS; bucket++) {
      if (differences.size() < MAX_DIFFERENCES && differs(bucket, leader, followers)) {
        addDifferences(state, bucket, differences);
      }
    }
    return differences.subList(0, Math.min(MAX_DIFFERENCES, differences.size()));
  }

  private static boolean differs(
      int bucket, BucketSums leader, List<Optional<BucketSums>> followers) {
    String sum = leader.sums().get(bucket);
    return followers.stream()
        .flatMap(Optional::stream)
        .anyMatch(
            sums ->
                Boolean.FALSE.equals(equal(leader, sums)) && !sums.sums().get(bucket).equals(sum));
  }

  private void addDifferences(ClusterState state, int bucket, List<Difference> differences) {
    Map<String, Map<Key, KeyDigest>> buckets = new LinkedHashMap<>();
    buckets.put(state.leaderId(), nodes.leaderBucket(bucket));
    for (int follower = 0; follower < state.followers().size(); follower++) {
      ClusterState.Follower target = state.followers().get(follower);
      if (target.connected()) {
        nodes.followerBucket(follower, bucket).ifPresent(held -> buckets.put(target.id(), held));
      }
    }
    TreeSet<Key> keys = new TreeSet<>();
    buckets.values().forEach(held -> keys.addAll(held.keySet()));
    for (Key key : keys) {
      if (buckets.values().stream()
              .map(held -> Optional.ofNullable(held.get(key)))
              .distinct()
              .count()
          > 1) {
        differences.add(new Difference(key.toString(), versions(buckets, key)));
      }
    }
  }

  private static Map<String, @Nullable String> versions(
      Map<String, Map<Key, KeyDigest>> buckets, Key key) {
    Map<String, @Nullable String> versions = new LinkedHashMap<>();
    buckets.forEach(
        (id, held) -> {
          KeyDigest entry = held.get(key);
          Revision revision = entry == null ? null : entry.revision();
          versions.put(id, revision == null ? null : revision.toString());
        });
    return versions;
  }
}
