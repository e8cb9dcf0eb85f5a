package io.quorate.it.strain;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Each fsync of one node takes long: from barely noticeable to longer than a write's timeout. */
final class SlowDisk implements Strain {

  private static final List<Integer> FSYNC_MILLIS = List.of(200, 1_500, 3_000, 5_500);

  private final Round round;
  private final NodeMonitor victim;
  private final int millis;
  private BooleanSupplier delayed = () -> false;

  SlowDisk(Round round) {
    this.round = round;
    this.victim = round.victims().draw();
    this.millis = FSYNC_MILLIS.get(round.random().nextInt(FSYNC_MILLIS.size()));
  }

  @Override
  public String start() {
    delayed = round.cluster().throttles().slowDisk(victim.node(), millis);
    return millis + " ms for each fsync of " + round.describe(victim);
  }

  @Override
  public boolean hasTakenEffect() {
    return delayed.getAsBoolean();
  }
}
