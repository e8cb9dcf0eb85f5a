package io.quorate.http.keys.write;

import io.quorate.access.Client;
import io.quorate.audit.WriteOrigin;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.store.Store;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Request;
import io.quorate.http.text.ValidationErrors;
import io.quorate.http.text.WaitParameters;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects a write that waits for its condition with its HTTP request. The core calls it on the
 * leader's event loop. Refusals move to the connection's loop, because they use the query.
 */
public final class WaitingRequest implements WriteOrigin, WaitingWrite.Listener {

  /** How long a place is kept between polls. A free lock stays unused for at most this long. */
  private static final long RESERVE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final byte[] NO_BODY = {};

  /** This object, its parameters and its callbacks. */
  private static final long BYTES = 150;

  private final Exchange exchange;
  private final WriteResponder.ResponseFormat format;
  private final @Nullable Action redispatch;
  private final WriteResponder responder;
  private final long startNanos;

  /** Kept here, because the place in the queue outlasts the headers of a poll. */
  private final Client client;

  /** For {@link #redispatch}. Empty without one, and once the leader has taken the request. */
  private byte[] body;

  /** The heap that the core does not count: first of the body, then of {@link #changeBytes}. */
  private long uncountedBytes;

  /** The heap of the changes. They outlast the proposal, because a disconnect may revoke them. */
  private final long changeBytes;

  /** Gets its ticket before any outcome. */
  private WaitParameters parameters;

  /** Owned by the connection's event loop. */
  private boolean dropped;

  private WaitingRequest(
      Exchange exchange,
      List<Change> changes,
      Store store,
      WaitParameters parameters,
      WriteResponder.ResponseFormat format,
      HttpCounts counts,
      @Nullable Action redispatch) {
    this.exchange = exchange;
    this.client = exchange.client();
    this.parameters = parameters;
    this.format = format;
    this.redispatch = redispatch;
    this.body = redispatch == null ? NO_BODY : exchange.body();
    this.uncountedBytes = redispatch == null ? 0 : WriteResponder.extraBodyBytes(exchange, store);
    this.changeBytes = changes.stream().mapToLong(Change::heapBytes).sum();
    this.startNanos = exchange.startNanos(System.nanoTime());
    this.responder = new WriteResponder(exchange, store, format, counts, startNanos, null);
  }

  /**
   * Queues the changes of a request that {@link Request#isWaitingWrite}, or refuses the request.
   *
   * @param redispatch dispatches a request again after a role change; null if clients are
   *     redirected
   */
  public static void submit(
      Exchange exchange,
      List<Change> changes,
      WriteOptions options,
      WriteResponder.ResponseFormat format,
      LeaderReplica leader,
      HttpCounts counts,
      @Nullable Action redispatch) {
    ValidationErrors errors = new ValidationErrors();
    WaitParameters parameters =
        Objects.requireNonNull(WaitParameters.of(exchange.request().query(), errors));
    if (changes.stream().allMatch(change -> change.condition().isNone())) {
      errors.badRequest(
          "wait: this write has no condition to wait for; add one, such as if_none_match=*");
    } else if (changes.stream().noneMatch(Change::writes)) {
      errors.badRequest("wait: this batch writes nothing; to wait for a change, watch the keys");
    }
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      new WaitingRequest(exchange, changes, leader.store(), parameters, format, counts, redispatch)
          .enqueue(changes, options, leader);
    }
  }

  private void enqueue(List<Change> changes, WriteOptions options, LeaderReplica leader) {
    // With an invalid quorum, the write can only be a retry, which has nothing to wait for.
    long waitNanos = options.badQuorum() == null ? parameters.waitNanos() : 0;
    var times =
        new WaitingWrite.Options(
            parameters.ticket(),
            startNanos + waitNanos,
            startNanos + parameters.pollNanos(),
            RESERVE_NANOS,
            options.timeoutNanos());
    var write = new WaitingWrite(options.request(changes, startNanos, this), times, this);
    Runnable abandon =
        () -> {
          dropped = true;
          leader.withdraw(write, /* abandoned= */ true);
        };
    exchange.whenDropped(abandon, () -> leader.withdraw(write, /* abandoned= */ false));
    leader.enqueue(write);
  }

  @Override
  public void onQueued(long ticket) {
    parameters = parameters.withTicket(ticket);
  }

  @Override
  public void onProposed(long nowNanos) {
    responder.measureFrom(nowNanos);
    body = NO_BODY;
    uncountedBytes = changeBytes;
  }

  @Override
  public long heapBytes() {
    return BYTES + responder.heapBytes() + uncountedBytes;
  }

  @Override
  public Waiter onRevoking(int writeQuorum) {
    return new Revocation(client);
  }

  /** Ignores the outcome: if the delete fails, the time to live releases the lock. */
  private record Revocation(Client client) implements WriteOrigin {
    @Override
    public void completed(WriteResult write, Outcome outcome) {}

    @Override
    public void refused(Refusal refusal) {}
  }

  @Override
  public Client client() {
    return client;
  }

  @Override
  public boolean isRenewal() {
    return responder.isRenewal();
  }

  @Override
  public void onDuplicate() {
    responder.onDuplicate();
  }

  @Override
  public void completed(WriteResult write, Outcome outcome) {
    responder.completed(write, outcome);
  }

  @Override
  public void onPollEnded() {
    String detail =
        "the write is still waiting; to keep its place, send it again now with this ticket";
    onConnection(() -> refuse(Problem.of(ErrorCode.STILL_QUEUED, detail).flag("queued")));
  }

  @Override
  public void refused(Refusal refusal) {
    onConnection(
        () -> {
          // The response may wait behind another, and must not retain the ended write.
          exchange.whenDropped(() -> {});
          boolean moved = refusal.kind() == Refusal.Kind.MOVED;
          if (moved) {
            exchange.setQuery(
                parameters.resume(exchange.request().query(), System.nanoTime() - startNanos));
          }
          if (moved && redispatch != null) {
            exchange.body(body);
            exchange.markWaitStart(System.nanoTime());
            redispatch.handle(exchange);
          } else {
            refuse(format.refused(refusal, exchange));
          }
        });
  }

  private void refuse(Problem problem) {
    exchange.refuse(problem.text("ticket", Long.toString(parameters.ticket())));
  }

  /** Does nothing if the client is gone, so a disconnect counts as no refusal. */
  private void onConnection(Runnable respond) {
    Runnable guarded =
        () -> {
          try {
            if (!dropped) {
              respond.run();
            }
          } catch (RuntimeException bug) {
            exchange.fail(bug);
          }
        };
    try {
      exchange.loop().execute(guarded);
    } catch (RejectedExecutionException stopped) {
      // The connection has closed with its event loop.
    }
  }
}
