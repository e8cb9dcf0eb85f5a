package io.quorate.it.strain;

import io.quorate.it.support.util.Eventually;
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

  private final Round round;
  private final NodeMonitor victim;
  private final Values values;
  private final Duration transferTime;
  private final AtomicInteger interruptions = new AtomicInteger();

  CatchUpKills(Round round) {
    this.round = round;
    this.victim = round.reserveFollower();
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
    while (values.confirmed() < goal && !round.isEnding()) {
      try {
        round.succeeded(values.overwrite(""));
      } catch (UncheckedIOException noResponse) {
        round.pause(POLL); // The client has tried the killed node, and moves on to the next.
      }
    }
  }

  private void awaitTransfer(BooleanSupplier transferring) {
    long end = System.nanoTime() + Eventually.LIMIT.toNanos();
    while (!transferring.getAsBoolean() && !round.isEnding() && System.nanoTime() - end < 0) {
      round.pause(POLL);
    }
    round.pause(transferTime);
    if (transferring.getAsBoolean() && victim.node().client().readiness().status() != 200) {
      interruptions.incrementAndGet();
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return interruptions.get() >= MIN_INTERRUPTIONS;
  }
}
