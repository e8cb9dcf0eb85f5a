package io.quorate.charts;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * On how many keys each follower differed from the leader after the last writes of one quorum.
 *
 * @param keys how many keys were compared
 */
public record Mismatches(int quorum, int keys, List<Follower> followers) {

  /**
   * The counts of one follower. A count is null if the follower or the leader could not be read.
   *
   * @param afterWrites right after the last write returned
   * @param afterSettling once replication had had the time to finish
   */
  public record Follower(
      String follower, @Nullable Integer afterWrites, @Nullable Integer afterSettling) {}

  public Mismatches {
    followers = List.copyOf(followers);
  }

  /** Whether followers were compared, and every count is known to be 0. */
  public static boolean areAllZero(List<Mismatches> quorums) {
    List<Follower> all = quorums.stream().flatMap(quorum -> quorum.followers().stream()).toList();
    return !all.isEmpty()
        && all.stream().allMatch(each -> each.equals(new Follower(each.follower(), 0, 0)));
  }
}
