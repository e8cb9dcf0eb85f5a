package io.quorate.it.strain;

import io.quorate.it.support.cluster.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** On each node, clients request more large values than sockets can buffer, and read none. */
final class StalledReaders implements Strain {

  private final Round round;
  private final int connections;
  private final Duration stall;
  private final AtomicInteger stalled = new AtomicInteger();

  StalledReaders(Round round) {
    this.round = round;
    this.connections = round.random().nextInt(16, 65);
    this.stall = Duration.ofSeconds(round.random().nextInt(5, 40));
  }

  @Override
  public String start() {
    round.cluster().nodes().forEach(node -> round.repeat(1, () -> stall(node)));
    return connections + " connections to each node, for " + stall.toSeconds() + " s each";
  }

  private void stall(NodeAddress node) {
    Values values = round.cluster().largeValues();
    List<String> paths =
        IntStream.range(0, values.count())
            .mapToObj(index -> "/v1/kv/" + values.key(index) + "?consistency=local")
            .toList();
    try (StalledConnections readers = new StalledConnections()) {
      for (int count = 0; count < connections && !round.isEnding(); count++) {
        if (readers.open(node, paths)) {
          stalled.incrementAndGet();
        }
      }
      round.pause(stall);
    }
    // Unread responses make a node refuse other clients, which the next strain may need.
    round.pause(Duration.ofSeconds(1));
  }

  @Override
  public boolean hasTakenEffect() {
    return stalled.get() >= connections;
  }
}
