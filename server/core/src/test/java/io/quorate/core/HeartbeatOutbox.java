package io.quorate.core;

import io.quorate.core.follower.Follower;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import java.util.ArrayList;
import java.util.List;

/** An outbox that keeps a leader's heartbeats until the test delivers them. */
public final class HeartbeatOutbox extends NoOpOutbox {
  private record Sent(int follower, long number, Heartbeat heartbeat) {}

  private final List<Sent> sent = new ArrayList<>();

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
    sent.add(new Sent(follower, heartbeatNumber, heartbeat));
  }

  /** Delivers the heartbeats and their replies. Followers beyond the list are unreachable. */
  public void deliver(Leader leader, List<Follower> reachable, long nowNanos) {
    for (Sent each : List.copyOf(sent)) {
      sent.remove(each);
      if (each.follower() < reachable.size()) {
        HeartbeatReply reply =
            reachable.get(each.follower()).onHeartbeat(each.heartbeat(), nowNanos);
        leader.onHeartbeatReply(each.follower(), each.number(), reply, nowNanos);
      }
    }
  }
}
