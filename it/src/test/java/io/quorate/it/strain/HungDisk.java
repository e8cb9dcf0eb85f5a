package io.quorate.it.strain;

import java.util.function.BooleanSupplier;

/** No fsync of one node returns until the strains end. The node still responds to requests. */
final class HungDisk implements Strain {

  private final Round round;
  private final NodeMonitor victim;
  private BooleanSupplier blocked = () -> false;

  HungDisk(Round round) {
    this.round = round;
    this.victim = round.victims().draw();
  }

  @Override
  public String start() {
    blocked = round.cluster().throttles().hangDisk(victim.node());
    return round.describe(victim);
  }

  @Override
  public boolean hasTakenEffect() {
    return blocked.getAsBoolean();
  }
}
