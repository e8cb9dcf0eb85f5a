package io.quorate.core.sim.checks.rules;

import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Checks that each write gets a response when its timeout ends, wherever it is waiting. */
final class DeadlineRules implements Observer {

  private final Map<SimNode, List<ClientRequest>> outstanding = new HashMap<>();

  /** A tick may move a request from the queue to its leader, so it gets one more tick. */
  private final Set<ClientRequest> overdue = new HashSet<>();

  @Override
  public void onStarted(SimNode node) {
    outstanding.put(node, new ArrayList<>());
  }

  @Override
  public void onClientRequest(ClientRequest request) {
    requestsAt(request.node).add(request);
  }

  private List<ClientRequest> requestsAt(SimNode node) {
    return Objects.requireNonNull(outstanding.get(node));
  }

  @Override
  public void onTick(SimNode node) {
    List<ClientRequest> requests = requestsAt(node);
    requests.removeIf(ClientRequest::isDone);
    long nowNanos = node.nowNanos();
    for (ClientRequest request : requests) {
      if (request.deadlineNanos <= nowNanos && !overdue.add(request)) {
        throw new InvariantViolation(
            Invariant.RESPONSE_IN_TIME, request + " has no response after its deadline");
      }
    }
  }
}
