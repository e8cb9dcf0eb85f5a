package io.quorate.it.strain;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A healthy follower forwards the renewals of the lock, and bursts of writes with {@code w=all}. If
 * another node is strained, these writes may wait for longer than the lock lives.
 */
final class Forwarding implements Strain {

  /** More than the connections from one event loop of a follower to the leader. */
  private static final int CLIENTS = 300;

  private static final Duration WRITE_TIMEOUT = LockHolder.TTL.multipliedBy(2);
  private static final Duration BURST_INTERVAL = Duration.ofSeconds(3);
  private static final Duration POLL = Duration.ofMillis(500);

  private final Round round;
  private final Values values;
  private final String query = "w=all&timeout=" + WRITE_TIMEOUT.toSeconds() + "s";
  private final AtomicInteger responses = new AtomicInteger();
  private volatile boolean confirmedThroughFollower;

  /** Null until a follower has been found. */
  private volatile @Nullable NodeClient forwarder;

  Forwarding(Round round) {
    this.round = round;
    this.values = round.cluster().smallValues();
  }

  @Override
  public String start() {
    round.repeat(1, this::chooseForwarder);
    round.repeat(CLIENTS, this::writeInNextBurst);
    return CLIENTS + " clients with " + query;
  }

  /** Repeated, because the forwarder may become the leader, or the victim of a later strain. */
  private void chooseForwarder() {
    round.victims().spared().stream()
        .map(monitor -> monitor.node().client())
        .filter(Forwarding::isFollower)
        .findFirst()
        .ifPresent(this::forwardThrough);
    round.pause(POLL);
  }

  private static boolean isFollower(NodeClient node) {
    Response status = node.request("/v1/status");
    return status.status() == 200 && status.json().path("role").asText().equals("follower");
  }

  private void forwardThrough(NodeClient follower) {
    round.lock().renewThrough(follower.url());
    forwarder = follower.forwarding().withTimeout(WRITE_TIMEOUT.plusSeconds(5));
    if (!confirmedThroughFollower) {
      confirmedThroughFollower = values.overwrite(follower.forwarding(), "").status() == 200;
    }
  }

  private void writeInNextBurst() {
    long sinceBurstNanos = Math.floorMod(System.nanoTime(), BURST_INTERVAL.toNanos());
    round.pause(BURST_INTERVAL.minusNanos(sinceBurstNanos));
    NodeClient node = forwarder;
    if (node != null && !round.isEnding() && values.overwrite(node, query).status() != 307) {
      responses.incrementAndGet();
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return confirmedThroughFollower && responses.get() >= CLIENTS;
  }
}
