package io.quorate.loadgen.grader.external;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Which follower is stopped when, and with which quorums. The same seed gives the same plan. */
final class HistoryPlan {
  /**
   * One outage.
   *
   * @param commands the index of the follower's commands in the target file
   * @param quorums those that are in force during the outage, one after another
   * @param isLong whether the outage lasts long enough for faults that need time. Only the first
   *     one with these quorums does
   * @param seed of the clients' {@link Script}s
   */
  record Stop(int commands, List<Integer> quorums, boolean isLong, long seed) {}

  private HistoryPlan() {}

  /** The largest quorum that one stop leaves in reach, and the one that it does not. */
  static List<Integer> quorums(TargetFile file, int current) {
    int followers = file.topology().followers();
    if (file.quorum instanceof TargetFile.Fixed) {
      return List.of(current);
    }
    return followers > 1 ? List.of(followers - 1, followers) : List.of(followers);
  }

  /**
   * A command that sets the quorum also starts the follower, so each quorum needs its own stops.
   */
  static List<Stop> of(long seed, TargetFile file, List<Integer> quorums) {
    // Random alone begins alike for neighbouring seeds.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Stop> stops = new ArrayList<>();
    for (List<Integer> together :
        file.restarts() ? quorums.stream().map(List::of).toList() : List.of(quorums)) {
      List<Integer> order =
          new ArrayList<>(IntStream.range(0, file.followerCommands.size()).boxed().toList());
      Collections.shuffle(order, random);
      for (int at = 0; at < order.size(); at++) {
        stops.add(new Stop(order.get(at), together, at == 0, random.nextLong()));
      }
    }
    return stops;
  }
}
