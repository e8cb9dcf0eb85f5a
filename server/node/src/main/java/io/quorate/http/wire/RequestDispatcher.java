package io.quorate.http.wire;

import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.LoopTurns;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestTurns;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.request.BodyLimitHandler;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.ValidationErrors;
import io.quorate.memory.MemoryAccount;
import io.quorate.process.Fatal;
import io.quorate.replication.api.Replica;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes the complete requests of one connection to their routes. A request whose work grows with
 * its body is deferred, unparsed, until its {@link TurnQueue} has time for it. The connection
 * decodes nothing meanwhile, so no later request overtakes it. Some writes first wait at the {@link
 * WriteBarrier}. Owned by the connection's event loop.
 */
final class RequestDispatcher {

  /**
   * A request stops waiting when a quarter of its timeout is left, or this much if that is less.
   * Under lasting overload, each write would otherwise start too late to be confirmed.
   */
  private static final long MAX_MARGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int MARGIN_DIVISOR = 4;

  /** What a deferred request holds until its wait ends. */
  private record Deferred(TurnQueue.Step step, Future<?> timer, Runnable releaseMemory) {}

  private final CurrentRoutes currentRoutes;
  private final LoopTurns turns;
  private final Runnable onWaitEnded;
  private final WriteBarrier barrier = new WriteBarrier();

  /** Null unless a request waits for its turn. */
  private @Nullable Deferred deferred;

  /**
   * @param onWaitEnded makes the connection decode again, in a later task
   */
  RequestDispatcher(CurrentRoutes currentRoutes, LoopTurns turns, Runnable onWaitEnded) {
    this.currentRoutes = currentRoutes;
    this.turns = turns;
    this.onWaitEnded = onWaitEnded;
  }

  /** Whether a request waits for its turn. The connection decodes no further one meanwhile. */
  boolean isDeferring() {
    return deferred != null;
  }

  /** Whether writes wait for {@link #resume}. */
  boolean holdsWrites() {
    return !barrier.isEmpty();
  }

  /** Dispatches the held writes that need not wait any longer. */
  void resume() {
    while (deferred == null) {
      Exchange released = barrier.release();
      if (released == null) {
        return;
      }
      if (isLate(released)) {
        refuse(released, timedOut());
      } else {
        start(released, currentRoutes::dispatch);
      }
    }
  }

  private boolean isLate(Exchange exchange) {
    long now = System.nanoTime();
    return !exchange.request().isWaitingWrite()
        && now - exchange.startNanos(now) > maxWaitNanos(exchange);
  }

  /**
   * Dispatches a request whose body arrived in one read, charging the body to the budget meanwhile.
   */
  void dispatchReceived(Exchange exchange) {
    MemoryAccount budget = exchange.match().budget();
    int length = exchange.body().length;
    if (budget == null || length == 0) {
      dispatch(exchange);
    } else if (budget.reserve(length)) {
      dispatch(exchange);
      budget.release(length);
    } else {
      exchange.respond(BodyLimitHandler.overBudget(exchange).closing());
    }
  }

  /** Passes a complete request to its route, now or in its turn. */
  void dispatch(Exchange exchange) {
    if (!mustHold(exchange)) {
      start(exchange, exchange.match().action());
    } else if (mayWait(exchange)) {
      barrier.hold(exchange, () -> refuse(exchange, stopping()));
    } else {
      refuse(exchange, WaitBudget.full());
    }
  }

  private boolean mustHold(Exchange exchange) {
    if (deferred == null) {
      return barrier.blocks(exchange);
    }
    // A released write was deferred between two reads, so the decoder has yet to pause.
    return WriteBarrier.isOrdered(exchange) || takesTurn(exchange);
  }

  private static boolean takesTurn(Exchange exchange) {
    return exchange.match().workload().takesTurn(exchange.body().length);
  }

  private void start(Exchange exchange, Action action) {
    barrier.onStarted(exchange);
    if (!takesTurn(exchange)) {
      handle(exchange, action);
      return;
    }
    TurnQueue queue = turns.select(exchange).queue();
    if (queue.isFree()) {
      queue.submit(0, () -> takeTurn(exchange, action));
    } else if (mayWait(exchange)) {
      defer(exchange, queue);
    } else {
      refuse(exchange, WaitBudget.full());
    }
  }

  private static boolean mayWait(Exchange exchange) {
    return exchange.match().workload().isLarge(exchange.body().length)
        ? exchange.waits().admitsLarge()
        : exchange.waits().admits(exchange);
  }

  private void defer(Exchange exchange, TurnQueue queue) {
    assert deferred == null : "a request would overtake a deferred one";
    exchange.markWaitStart(exchange.startNanos(System.nanoTime()));
    Runnable onTurn =
        () -> {
          endWait(exchange);
          // The node's role may have changed during the wait.
          takeTurn(exchange, currentRoutes::dispatch);
        };
    Runnable onTimeout = () -> giveUp(exchange, timedOut());
    deferred =
        new Deferred(
            queue.submit(0, onTurn),
            exchange.loop().schedule(onTimeout, maxWaitNanos(exchange), TimeUnit.NANOSECONDS),
            exchange.waits().charge(exchange, exchange.body().length));
    exchange.whenDropped(() -> endWait(exchange), () -> giveUp(exchange, stopping()));
  }

  private long maxWaitNanos(Exchange exchange) {
    // The route rejects an invalid timeout, so errors are ignored here.
    long timeoutNanos =
        Parameters.timeoutNanos(
            exchange.request().query(), replica().defaultTimeoutNanos(), new ValidationErrors());
    return timeoutNanos - Math.min(timeoutNanos / MARGIN_DIVISOR, MAX_MARGIN_NANOS);
  }

  private void giveUp(Exchange exchange, Problem problem) {
    endWait(exchange);
    refuse(exchange, problem);
  }

  private void endWait(Exchange exchange) {
    Deferred ended = deferred;
    if (ended == null) {
      throw new IllegalStateException("no request waits for its turn");
    }
    deferred = null;
    exchange.whenDropped(() -> {});
    ended.step().cancel();
    ended.timer().cancel(false);
    ended.releaseMemory().run();
    onWaitEnded.run();
  }

  private void takeTurn(Exchange exchange, Action action) {
    RequestTurns selected = turns.select(exchange);
    int batchBytes = exchange.match().workload().batchBytes(exchange.body().length);
    handle(exchange, action);
    selected.onDispatched(batchBytes, replica().node());
  }

  private Replica replica() {
    return currentRoutes.get().routes().replica();
  }

  private static void handle(Exchange exchange, Action action) {
    try {
      action.handle(exchange);
    } catch (Throwable bug) {
      Fatal.check(bug);
      exchange.fail(bug);
    }
    exchange.dropBody();
  }

  private static void refuse(Exchange exchange, Problem problem) {
    exchange.dropBody();
    exchange.refuse(problem);
  }

  private static Problem timedOut() {
    return Problem.of(
        ErrorCode.QUEUE_TIMEOUT,
        "this node is busy with earlier requests, and too little of this one's timeout is left;"
            + " retry with a longer timeout, or reduce the load");
  }

  private static Problem stopping() {
    return Problem.of(ErrorCode.NOT_LEADING, "this node is stopping; send the write again");
  }
}
