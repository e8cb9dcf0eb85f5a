package io.quorate.it.strain;

import java.util.List;
import java.util.function.BooleanSupplier;

/** The links of one node are narrow, and a client writes more than they carry. */
final class NarrowLink implements Strain {

  private static final List<Integer> BYTES_PER_SECOND = List.of(125_000, 250_000, 1_000_000);

  private final Round round;
  private final NodeMonitor victim;
  private final int rate;
  private BooleanSupplier backedUp = () -> false;

  NarrowLink(Round round) {
    this.round = round;
    this.victim = round.victims().drawWithLinks();
    this.rate = BYTES_PER_SECOND.get(round.random().nextInt(BYTES_PER_SECOND.size()));
  }

  @Override
  public String start() {
    backedUp = round.cluster().throttles().narrowLinks(victim.node(), rate);
    round.repeat(1, () -> round.succeeded(round.cluster().mediumValues().overwrite("")));
    return rate + " bytes/s on each connection of " + round.describe(victim);
  }

  @Override
  public boolean hasTakenEffect() {
    return backedUp.getAsBoolean();
  }
}
