package io.quorate.http.exchange;

import io.netty.util.concurrent.EventExecutor;
import java.util.function.LongSupplier;

/**
 * The queues in which the costly requests of one event loop take turns. Each queue has a budget of
 * its own, so a flood of one kind does not starve the others. Confined to that loop.
 *
 * @param listings listings and counts
 * @param pipelines reads of a connection that have many requests
 * @param small requests that {@link Workload#takesTurn take a turn} although they are small
 * @param large those that are {@link Workload#isLarge large}
 */
public record LoopTurns(
    TurnQueue listings, TurnQueue pipelines, RequestTurns small, RequestTurns large) {

  public static LoopTurns of(EventExecutor loop, LongSupplier clock) {
    return new LoopTurns(
        new TurnQueue(loop, TurnQueue.REQUEST_BUDGET_NANOS, clock),
        new TurnQueue(loop, TurnQueue.REQUEST_BUDGET_NANOS, clock),
        new RequestTurns(new TurnQueue(loop, TurnQueue.REQUEST_BUDGET_NANOS, clock)),
        new RequestTurns(new TurnQueue(loop, TurnQueue.REQUEST_BUDGET_NANOS, clock)));
  }

  /** Selects by the request's size, so the request must still have its body. */
  public RequestTurns select(Exchange request) {
    return request.match().workload().isLarge(request.body().length) ? large : small;
  }
}
