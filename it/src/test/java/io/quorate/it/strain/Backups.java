package io.quorate.it.strain;

import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.cluster.NodeHandle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * On each node, one download of a snapshot stalls, while others complete. A node retains the values
 * that are overwritten during a download, so a client overwrites them.
 */
final class Backups implements Strain {

  private static final String PATH = "/v1/snapshot?leader=false";

  private final Round round;
  private final Duration stall;
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile boolean stalled;
  private volatile boolean completed;

  Backups(Round round) {
    this.round = round;
    this.stall = Duration.ofSeconds(round.random().nextInt(5, 40));
  }

  @Override
  public String start() {
    round.cluster().nodes().forEach(node -> round.repeat(1, () -> stall(node)));
    round.repeat(1, this::download);
    round.repeat(1, () -> round.succeeded(round.cluster().largeValues().overwrite("")));
    return "stalled for " + stall.toSeconds() + " s each";
  }

  private void stall(NodeAddress node) {
    try (StalledConnections backup = new StalledConnections()) {
      if (backup.open(node, List.of(PATH))) {
        stalled = true;
        round.pause(stall);
      }
    }
    round.pause(Duration.ofMillis(500));
  }

  private void download() {
    List<NodeHandle> nodes = round.cluster().nodes();
    NodeHandle node = nodes.get(attempts.getAndIncrement() % nodes.size());
    if (node.client().request(PATH).status() == 200) {
      completed = true;
    }
    round.pause(Duration.ofSeconds(1));
  }

  @Override
  public boolean hasTakenEffect() {
    return stalled && completed;
  }
}
