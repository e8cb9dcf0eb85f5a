package io.quorate.it.strain;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A follower falls so far behind that it needs a snapshot, and is killed again and again while it
 * receives one. Its link is limited, so that the transfer lasts long enough to be interrupted.
 */
final class CatchUpKills implements Strain {

  private static final int BYTES_PER_SECOND = 8_000_000;
  private static final int MIN_INTERRUPTIONS = 2;
  private static final Duration POLL = Duration.ofMillis(100);

  /** If the overwrites take longer, other strains have taken their place in the history. */
  private static final Duration MAX_DOWNTIME = Duration.ofSeconds(20);

  private final Round round;
  private final NodeMonitor victim;
  private final Values values;
  private final Duration transferTime;
  private final AtomicInteger interruptions = new AtomicInteger();

  CatchUpKills(Round round) {
    this.round = round;
    this.victim = round.victims().reserveFollower();
    this.values = round.cluster().largeValues();
    this.transferTime = Duration.ofMillis(round.random().nextInt(500, 2_500));
  }

  @Override
  public String start() {
    round.repeat(1, this::interruptCatchUp);
    return round.describe(victim) + ", after " + transferTime.toMillis() + " ms of each transfer";
  }

  private void interruptCatchUp() {
    victim.kill();
    BooleanSupplier transferring;
    try {
      overwriteAllValues();
      transferring = round.cluster().throttles().narrowLinks(victim.node(), BYTES_PER_SECOND);
    } finally {
      victim.restart();
    }
    awaitTransfer(transferring);
  }

  private void overwriteAllValues() {
    long goal = values.confirmed() + values.count();
    long end = System.nanoTime() + MAX_DOWNTIME.toNanos();
    while (values.confirmed() < goal && !round.isEnding() && System.nanoTime() - end < 0) {
      try {
        round.succeeded(values.overwrite(""));
      } catch (UncheckedIOException noResponse) {
        round.pause(POLL); // The client has tried the killed node, and moves on to the next.
      }
    }
  }

  /** The node first replays its log, which takes long beside other strains. */
  private void awaitTransfer(BooleanSupplier transferring) {
    while (!transferring.getAsBoolean() && !round.isEnding() && !isReady()) {
      round.pause(POLL);
    }
    round.pause(transferTime);
    if (transferring.getAsBoolean() && !isReady()) {
      interruptions.incrementAndGet();
    }
  }

  private boolean isReady() {
    try {
      return victim.node().client().readiness().status() == 200;
    } catch (UncheckedIOException noResponse) {
      return false;
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return interruptions.get() >= MIN_INTERRUPTIONS;
  }
}
