package io.quorate.bench.queues;

import io.quorate.bench.fixtures.SharedUplink;
import io.quorate.bench.peers.DelayRelay;
import io.quorate.bench.peers.Network;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The links between the nodes of one cluster under a condition. */
final class Links implements Network, AutoCloseable {
  private final Condition condition;
  private final DelayRelay distance = new DelayRelay();

  /** By the URL at which a node listens. Each node has a relay, and so a bandwidth, of its own. */
  private final Map<NodeUrl, SharedUplink> relays = new LinkedHashMap<>();

  Links(Condition condition) {
    this.condition = condition;
    distance.setRoundTrip(condition.roundTrip());
  }

  @Override
  public List<Endpoint> endpoints(int count) throws CommandException {
    if (!condition.roundTrip().isZero()) {
      return distance.endpoints(count);
    }
    if (condition.narrowFollowers() == 0) {
      return LOOPBACK.endpoints(count);
    }
    List<Endpoint> endpoints = new ArrayList<>();
    for (Endpoint direct : LOOPBACK.endpoints(count)) {
      SharedUplink relay = new SharedUplink();
      relays.put(direct.bound(), relay);
      endpoints.add(new Endpoint(direct.bound(), relay.relayTo(direct.bound())));
    }
    return endpoints;
  }

  /** Limits what this leader sends to the narrow followers. Until then, all links are wide. */
  void narrow(NodeUrl leader) {
    relays.entrySet().stream()
        .filter(node -> !node.getKey().equals(leader))
        .limit(condition.narrowFollowers())
        .forEach(node -> node.getValue().limit(Set.of(leader), Condition.NARROW_BYTES_PER_SECOND));
  }

  @Override
  public void close() {
    distance.close();
    relays.values().forEach(SharedUplink::close);
  }
}
