package io.quorate.client.call;

import io.quorate.client.QuorateException;
import io.quorate.client.UnavailableException;
import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.Exchange;
import io.quorate.client.http.NotSentException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the attempts of a {@link Call} on the event loop. */
final class CallTask<T> extends Task<T> implements Exchange.Listener {
  /** Lets a search that ends at the deadline report why it has failed. */
  private static final long SEARCH_GRACE_MILLIS = 200;

  private final Call<T> call;

  /** Null unless the task is running. */
  private @Nullable Attempts attempts;

  /** Of the latest attempt. */
  private @Nullable Exchange exchange;

  private boolean interrupted;

  /** Null unless the task may still join a list. */
  private @Nullable ListItem<T> item;

  CallTask(Scheduler scheduler, Call<T> call, Origin origin) {
    this(scheduler, call, call.group(), origin);
  }

  CallTask(Scheduler scheduler, Call<T> call, CallGroup group, Origin origin) {
    super(scheduler, group, origin);
    this.call = call;
    this.item = group.equals(call.group()) ? call.item() : null;
  }

  boolean mayJoinList() {
    return item != null && !expired;
  }

  ListItem<T> item() {
    return Objects.requireNonNull(item);
  }

  /** The list has not applied the write, which needs a request of its own. */
  void leaveList() {
    carrier = null;
    item = null;
  }

  @Override
  void start() {
    attempts =
        scheduler.caller.newAttempts(
            new Retries(scheduler.timeout, startNanos), call.prefersFollower());
    call.begin();
    step(
        running -> {
          if (running.retries().isOver()) {
            throw Failures.waitedTooLong();
          }
          route(running);
        });
  }

  /** Runs a step unless the task has ended. Whatever the step throws ends the task. */
  private void step(Consumer<Attempts> action) {
    try {
      if (attempts != null) {
        action.accept(attempts);
      }
    } catch (QuorateException failure) {
      finish(null, call.outcome(failure));
    } catch (RuntimeException failure) {
      finish(null, failure);
    } catch (Error failure) {
      // The error may have struck after a write was applied, and the caller must be told so.
      scheduler.onFailure(failure);
    }
  }

  private void route(Attempts running) {
    checkWanted();
    call.checkSendable();
    Route known = scheduler.routes.known(running.isAtFollower());
    if (known != null) {
      send(running, known);
      return;
    }
    if (running.retries().isOver()) {
      throw running.unavailable();
    }
    Future<?> deadline =
        schedule(
            running.retries().remaining().toMillis() + SEARCH_GRACE_MILLIS,
            late -> {
              throw late.unavailable();
            });
    scheduler.routes.search(
        running.isAtFollower(),
        running.shortTimeout(),
        (found, failure) -> {
          deadline.cancel(false);
          step(waiting -> onSearched(waiting, found, failure));
        });
  }

  private void onSearched(Attempts running, @Nullable Route found, @Nullable Throwable failure) {
    checkWanted();
    if (found != null) {
      send(running, found);
    } else if (failure instanceof Router.NoRouteException none) {
      running.onNoRoute(none);
      retry(running);
    } else {
      throw new UnavailableException("the search for a node has failed: " + failure);
    }
  }

  private void send(Attempts running, Route route) {
    running.begin(route);
    Request request = call.request(running);
    Attempts.Timing timing = running.timing(call.isRepeatable(), Duration.ZERO);
    exchange =
        new Exchange(
            running.prepare(request, timing.node()),
            timing.response(),
            running.retries().cutoffNanos(),
            timing.keepWaiting(),
            this);
    boolean pipelined = group.pipelined() && running.isDirect();
    CallGroup shared = timing.keepWaiting() == null ? group : group.forLongAttempts();
    scheduler.pipelines.send(route.url(), shared.name(), pipelined, exchange);
  }

  @Override
  public boolean isCancelled() {
    return isUnwanted() || call.isOutdated();
  }

  private boolean isUnwanted() {
    return interrupted || result.isDone() || call.isAbandoned();
  }

  private void checkWanted() {
    scheduler.caller.checkOpen();
    if (isUnwanted()) {
      throw Failures.interrupted();
    }
  }

  @Override
  public void onResponse(Response response) {
    step(
        running -> {
          T value = call.onResponse(response, running);
          if (value == null) {
            retry(running);
          } else {
            finish(value, null);
          }
        });
  }

  @Override
  public void onFailure(IOException failure) {
    step(
        running -> {
          // A request that was withdrawn says nothing about the node.
          if (!interrupted && !(isCancelled() && failure instanceof NotSentException)) {
            running.onFailure(failure);
          }
          call.onFailure(failure);
          retry(running);
        });
  }

  private void retry(Attempts running) {
    checkWanted();
    schedule(running.nextPauseMillis(), this::route);
  }

  private Future<?> schedule(long millis, Consumer<Attempts> action) {
    return scheduler.loop.schedule(() -> step(action), millis, TimeUnit.MILLISECONDS);
  }

  /** Completes the result of a blocking call now, with what is known about its outcome. */
  void interrupt() {
    interrupted = true;
    if (carrier != null) {
      result.completeExceptionally(carrier.outcomeNow(Failures.interrupted()));
    }
    if (exchange != null) {
      exchange.fail(new InterruptedIOException("the call was interrupted"));
    }
    step(running -> checkWanted());
    // A task that has not started keeps its place, and ends when its turn comes.
    result.completeExceptionally(Failures.interrupted());
  }

  /** What is known about a call that goes on. */
  private QuorateException outcomeNow(QuorateException reason) {
    return exchange != null && exchange.isInFlight()
        ? WriteCall.unknown(String.valueOf(reason.getMessage()))
        : call.outcome(reason);
  }

  private void finish(@Nullable T value, @Nullable Throwable failure) {
    if (attempts != null) {
      attemptCount += attempts.count();
      attempts = null;
      try {
        call.end();
        scheduler.finish(this, value, failure);
      } catch (RuntimeException | Error unexpected) {
        scheduler.onFailure(unexpected);
      }
    }
  }

  @Override
  boolean isOverdue(long nowNanos) {
    return attempts != null && nowNanos - attempts.retries().cutoffNanos() > 0;
  }

  @Override
  void stop() {
    if (attempts != null) {
      attemptCount += attempts.count();
      attempts = null;
      call.end();
    }
  }

  @Override
  boolean writes() {
    return call instanceof WriteCall;
  }
}
