package io.quorate.http.forward;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.FollowerReplica;
import org.jspecify.annotations.Nullable;

/**
 * Proxies leader-only requests from a follower to the leader, for clients that cannot follow
 * redirects.
 */
public final class ForwardToLeader implements Action {

  private final FollowerReplica follower;
  private final RedirectToLeader redirect;
  private final ForwardQueues queues;
  private final MemoryAccount bodies;

  /**
   * @param bodies memory budget for the bodies of forwarded requests
   */
  public ForwardToLeader(FollowerReplica follower, ForwardQueues queues, MemoryAccount bodies) {
    this.follower = follower;
    this.redirect = new RedirectToLeader(follower);
    this.queues = queues;
    this.bodies = bodies;
  }

  @Override
  public void handle(Exchange exchange) {
    if (exchange.request().isForwarded()) {
      redirect.handle(exchange); // prevents forwarding loops
      return;
    }
    if (follower.isRemoved()) {
      exchange.traffic().startDraining();
    }
    queues.forward(exchange, follower, bodies);
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    return exchange.request().isForwarded() ? redirect.earlyRejection(exchange) : null;
  }
}
