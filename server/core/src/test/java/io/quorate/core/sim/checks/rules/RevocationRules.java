package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Refusal;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimWorld;

/**
 * Checks that the lock of a client that has left is not kept for a reason that its client chose.
 * Nobody sends the revocation again, so it must not request followers that the leader lacks.
 */
final class RevocationRules implements Observer {

  private final SimWorld world;

  RevocationRules(SimWorld world) {
    this.world = world;
  }

  @Override
  public void onRefused(ClientRequest request, Refusal refusal) {
    if (!world.oracle.waits.revocations.contains(request)) {
      return;
    }

    boolean requestsLostFollowers =
        refusal.kind() == Refusal.Kind.TOO_FEW_CONNECTED
            && request.sentNanos == world.timeline.nowNanos()
            && request.required > world.oracle.minimum.highestPossible();
    if (requestsLostFollowers) {
      throw new InvariantViolation(
          Invariant.REVOCATION_IS_ADMITTED, request + " is refused: " + refusal);
    }
  }
}
