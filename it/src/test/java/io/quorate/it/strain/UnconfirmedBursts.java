package io.quorate.it.strain;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients write bursts with {@code w=0}, so that no follower slows them down. */
final class UnconfirmedBursts implements Strain {

  private static final int BURST_WRITES = 50;

  private final Round round;
  private final int clients;
  private final boolean large;
  private final AtomicInteger accepted = new AtomicInteger();

  UnconfirmedBursts(Round round) {
    this.round = round;
    this.clients = round.random().nextInt(1, 9);
    this.large = round.random().nextBoolean();
  }

  @Override
  public String start() {
    Values values = large ? round.cluster().largeValues() : round.cluster().mediumValues();
    round.repeat(clients, () -> burst(values));
    return clients + " clients with values of " + (large ? "1 MB" : "100 kB");
  }

  private void burst(Values values) {
    for (int write = 0; write < BURST_WRITES && !round.isEnding(); write++) {
      if (round.succeeded(values.overwrite("w=0"))) {
        accepted.incrementAndGet();
      }
    }
    round.pause(Duration.ofSeconds(1));
  }

  @Override
  public boolean hasTakenEffect() {
    return accepted.get() >= BURST_WRITES;
  }
}
