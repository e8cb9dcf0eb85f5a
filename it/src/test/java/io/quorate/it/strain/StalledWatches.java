package io.quorate.it.strain;

import io.quorate.it.support.cluster.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** On each node, clients watch all keys and read no event, while large values are written. */
final class StalledWatches implements Strain {

  /** Of 1 MB each, and together more than sockets can buffer. */
  private static final int MIN_UNREAD_EVENTS = 20;

  private final Round round;
  private final Values values;
  private final int watches;
  private final Duration stall;

  /** How many large writes had been confirmed when the first node had all its watches. */
  private final AtomicLong writesBefore = new AtomicLong(Long.MAX_VALUE);

  StalledWatches(Round round) {
    this.round = round;
    this.values = round.cluster().largeValues();
    this.watches = round.random().nextInt(8, 49);
    this.stall = Duration.ofSeconds(round.random().nextInt(5, 40));
  }

  @Override
  public String start() {
    round.cluster().nodes().forEach(node -> round.repeat(1, () -> stall(node)));
    round.repeat(1, () -> round.succeeded(values.overwrite("")));
    return watches + " watches on each node, for " + stall.toSeconds() + " s each";
  }

  private void stall(NodeAddress node) {
    try (StalledConnections watchers = new StalledConnections()) {
      int opened = 0;
      while (opened < watches && !round.isEnding() && watchers.open(node, List.of("/v1/watch"))) {
        opened++;
      }
      if (opened == watches) {
        writesBefore.accumulateAndGet(values.confirmed(), Math::min);
      }
      round.pause(stall);
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return values.confirmed() - MIN_UNREAD_EVENTS >= writesBefore.get();
  }
}
