package io.quorate.it.strain;

import java.util.concurrent.atomic.AtomicInteger;

/** Many clients overwrite values of 1 MB. */
final class LargeValues implements Strain {

  /** More than the default SNAPSHOT_BYTES, so that each node writes a snapshot meanwhile. */
  private static final int MIN_WRITES = 300;

  private final Round round;
  private final int clients;
  private final AtomicInteger confirmed = new AtomicInteger();

  LargeValues(Round round) {
    this.round = round;
    this.clients = round.random().nextInt(32, 65);
  }

  @Override
  public String start() {
    round.repeat(clients, this::overwrite);
    return clients + " clients";
  }

  private void overwrite() {
    if (round.succeeded(round.cluster().largeValues().overwrite(""))) {
      confirmed.incrementAndGet();
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return confirmed.get() >= MIN_WRITES;
  }
}
