package io.quorate.http.forward;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AtFollower;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.FollowerReplica;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Derives what a follower does with a request from the {@link AtFollower} of its route. */
public final class FollowerActions {

  private final FollowerReplica follower;
  private final Forwarding forwarding;
  private final RedirectToLeader redirect;

  /**
   * During a membership change this node remains the effective leader, so requests wait for its
   * next epoch instead of being redirected.
   */
  private final boolean reconfiguring;

  public FollowerActions(FollowerReplica follower, Forwarding forwarding) {
    this.follower = follower;
    this.forwarding = forwarding;
    this.redirect = new RedirectToLeader(follower);
    this.reconfiguring = follower.isReconfiguring();
  }

  /**
   * Returns the action of this route.
   *
   * @param bodies memory budget for the bodies of the route's forwarded requests
   * @param own creates the action that responds from this node's state, if the route needs it
   */
  public Action of(Route route, MemoryAccount bodies, Supplier<Action> own) {
    var forward = new ForwardToLeader(follower, forwarding.queues(), bodies);
    Action toLeader =
        forwarding.always() || reconfiguring ? forward : new ForwardOrRedirect(redirect, forward);
    return switch (route.atFollower()) {
      case SERVED -> own.get();
      case SERVED_UNLESS_LEADER -> choose(request -> !requestsLeader(request), own.get(), forward);
      case FORWARDED -> toLeader;
      case ALWAYS_FORWARDED -> forward;
      case FORWARDED_UNLESS_LOCAL -> read(own.get(), toLeader);
      case FORWARDED_UNLESS_LEADERLESS -> choose(this::sendsOwnCopy, own.get(), forward);
    };
  }

  /** An invalid read is refused without a redirect or a hop. */
  private Action read(Action own, Action toLeader) {
    return choose(
        this::readsLocally,
        own,
        exchange -> {
          Response invalid = own.earlyRejection(exchange);
          if (invalid == null) {
            toLeader.handle(exchange);
          } else {
            exchange.respond(invalid);
          }
        });
  }

  private static Action choose(Predicate<Request> isLocal, Action own, Action toLeader) {
    return exchange -> (isLocal.test(exchange.request()) ? own : toLeader).handle(exchange);
  }

  /** The node's own action refuses an invalid value. */
  private static boolean requestsLeader(Request request) {
    return Parameters.flag(request.query(), QueryParameter.LEADER, new ValidationErrors());
  }

  private boolean sendsOwnCopy(Request request) {
    return request.query().has(QueryParameter.LEADER)
        ? !requestsLeader(request)
        : follower.node().isLeaderlessWithData();
  }

  /**
   * A follower serves its own data only if the request says so, or limits the data's age. The data
   * of a removed node is no longer updated.
   */
  private boolean readsLocally(Request request) {
    if (reconfiguring || (forwarding.always() && follower.isRemoved())) {
      return false;
    }
    Query query = request.query();
    Consistency implied =
        query.has(QueryParameter.MIN_VERSION) ? Consistency.LOCAL : Consistency.CONFIRMED;
    return Parameters.consistency(query, implied, new ValidationErrors()) == Consistency.LOCAL;
  }
}
