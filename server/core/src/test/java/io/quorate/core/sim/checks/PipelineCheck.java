package io.quorate.core.sim.checks;

import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.Observer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the writes of one connection get their revisions in the order in which they were
 * sent, whatever their keys and quorums. Only a renewal may overtake.
 */
public final class PipelineCheck implements Observer {

  private record Applied(ClientRequest request, Revision revision) {}

  private final Map<Integer, List<Applied>> byConnection = new HashMap<>();

  @Override
  public void onCompleted(ClientRequest request, WriteResult result) {
    // A replayed request has written nothing. Its revision is that of another one.
    if (request.connection == 0 || request.replayed) {
      return;
    }
    var applied = new Applied(request, result.revision());
    List<Applied> others =
        byConnection.computeIfAbsent(request.connection, absent -> new ArrayList<>());
    for (Applied other : others) {
      if (other.request().number < request.number) {
        requireOrder(other, applied);
      } else {
        requireOrder(applied, other);
      }
    }
    others.add(applied);
  }

  private static void requireOrder(Applied earlier, Applied later) {
    boolean isRenewal = later.request().changes.stream().allMatch(Change::isRenewal);
    if (!isRenewal && later.revision().compareTo(earlier.revision()) < 0) {
      throw new InvariantViolation(
          Invariant.CONNECTION_ORDER,
          earlier.request() + " is overtaken on its connection by " + later.request());
    }
  }
}
