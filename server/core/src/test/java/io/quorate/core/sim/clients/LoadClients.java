package io.quorate.core.sim.clients;

import io.quorate.core.TestRequests;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.sim.world.LoadPlan;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.Uplink;
import io.quorate.core.store.EntityTags;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The clients of an overloaded cluster: bulk writers, readers of large values, the holder of a
 * lock, two bystanders that send one small write at a time, and a caller that uses a client
 * library.
 */
public final class LoadClients implements Observer {

  /** Who has sent a request. */
  public enum Sender {
    BULK_WRITER,
    LOCK_HOLDER,

    /** Has the default quorum. */
    BYSTANDER,

    /** Has a quorum other than that of the bulk writers. */
    OTHER_BYSTANDER,

    /** Has the quorum of the bulk writers, and waits among them. See {@link CallAttempts}. */
    CALLER;

    public static Sender of(ClientRequest request, SimWorld world) {
      return switch (world.oracle.keys.indexOf(request.changes.get(0).key())) {
        case LOCK -> LOCK_HOLDER;
        case BYSTANDERS_KEY -> BYSTANDER;
        case OTHER_BYSTANDERS_KEY -> OTHER_BYSTANDER;
        case CALLERS_KEY -> CALLER;
        default -> BULK_WRITER;
      };
    }
  }

  /** Learns how each call ends. Only one is in progress at a time. */
  public interface CallListener {
    void onCallEnded(boolean confirmed);
  }

  // The keys. The bulk writers have all the others.
  public static final int LOCK = 0;
  private static final int BYSTANDERS_KEY = 1;
  private static final int OTHER_BYSTANDERS_KEY = 2;
  private static final int CALLERS_KEY = 3;
  private static final int FIRST_BULK_KEY = 4;

  /** 20 s with default settings. */
  private static final long LOCK_TTL_MILLIS = 10 * Plan.LINK_TIMEOUT_NANOS / Plan.MILLI;

  /** The pause of the light clients after each write. */
  private static final long PAUSE_NANOS = Plan.LINK_TIMEOUT_NANOS / 2;

  /** The pause between two attempts of a call: 20 ms with default settings. */
  private static final long RETRY_PAUSE_NANOS = Plan.LINK_TIMEOUT_NANOS / 100;

  private static final int CALL_BYTES = (int) WriteRequest.SMALL_BYTES + 1;
  private static final int READ_BYTES = 1 << 20;

  private final SimWorld world;
  private final LoadPlan plan;
  private final Clients clients;
  private final SimNode leader;
  private final SplittableRandom random;

  /** The failed bulk writes that their clients will send again, oldest first. */
  private final ArrayDeque<ClientRequest> failed = new ArrayDeque<>();

  private final LoadPlan.Quorum otherQuorum;
  private final CallAttempts.AfterQueueTimeout rule;
  private final CallListener callListener;

  /** The attempts of the caller's latest call. */
  private @Nullable CallAttempts attempts;

  private int waitingBulkWrites;
  private long values;
  private boolean loadEnded;

  public LoadClients(
      SimWorld world,
      LoadPlan plan,
      SimNode leader,
      CallAttempts.AfterQueueTimeout rule,
      CallListener callListener) {
    this.rule = rule;
    this.callListener = callListener;
    this.world = world;
    this.plan = plan;
    this.clients = new Clients(world);
    this.leader = leader;
    this.random = world.randomFor("load");
    this.otherQuorum = plan.drawOtherQuorum(random);
    clients.stop();
    world.transactionClients.runsApplications = false; // these clients write any key
    world.addObserver(this);
  }

  /** Takes the lock, and starts the bystanders and the caller. All go on until the run ends. */
  public void startLightClients() {
    sendDefault(put(LOCK, Long.BYTES, LOCK_TTL_MILLIS));
    sendDefault(bystandersWrite());
    sendWithOtherQuorum();
    beginCall();
  }

  private void sendWithOtherQuorum() {
    send(
        put(OTHER_BYSTANDERS_KEY, Long.BYTES, 0),
        null,
        otherQuorum,
        LoadPlan.DEFAULT_TIMEOUT_NANOS);
  }

  private void beginCall() {
    attempts = new CallAttempts(rule, world.timeline.nowNanos());
    Change change = put(CALLERS_KEY, CALL_BYTES, 0);
    attempt(change, TestRequests.idempotency("c" + values, new Receipt.Fingerprint(values, 0)));
  }

  private void attempt(Change change, WriteRequest.@Nullable Idempotency idempotency) {
    CallAttempts call = Objects.requireNonNull(attempts);
    long nowNanos = world.timeline.nowNanos();
    if (call.isOver(nowNanos)) {
      endCall(/* confirmed= */ false);
    } else {
      send(change, idempotency, plan.quorum(), call.begin(nowNanos));
    }
  }

  private void onAttemptEnded(ClientRequest request, boolean queueTimeout) {
    if (request.outcome == Waiter.Outcome.CONFIRMED) {
      endCall(/* confirmed= */ true);
      return;
    }
    Objects.requireNonNull(attempts).onFailed(queueTimeout, world.timeline.nowNanos());
    world.timeline.after(
        RETRY_PAUSE_NANOS, () -> attempt(request.changes.get(0), request.idempotency));
  }

  private void endCall(boolean confirmed) {
    callListener.onCallEnded(confirmed);
    afterPause(this::beginCall);
  }

  public void startBulkWriters() {
    if (loadEnded) {
      return;
    }
    if (waitingBulkWrites + failed.size() < plan.connections()
        && (failed.isEmpty() || random.nextBoolean())) {
      sendBulkWrite(newBulkWrite(), newIdempotency());
    } else if (!failed.isEmpty()) {
      ClientRequest first = failed.remove();
      world.events.record(SimEvent.RETRIED_UNDER_LOAD);
      sendBulkWrite(first.changes.get(0), first.idempotency);
    }
    long meanNanos = plan.capacity().nanosFor(plan.valueBytes()) / plan.load();
    world.timeline.after(1 + random.nextLong(2 * meanNanos), this::startBulkWriters);
  }

  public void startReaders() {
    for (int reader = 0; reader < plan.readers(); reader++) {
      read(leader.uplink().newFlow());
    }
  }

  /** The bulk writers and the readers send no further request. */
  public void endLoad() {
    loadEnded = true;
  }

  public boolean hasWaitingBulkWrites() {
    return waitingBulkWrites > 0;
  }

  private void read(Uplink.Flow connection) {
    if (!loadEnded) {
      world.events.record(SimEvent.READ_OVER_SHARED_UPLINK);
      connection.send(READ_BYTES, () -> read(connection));
    }
  }

  private Change newBulkWrite() {
    return put(random.nextInt(FIRST_BULK_KEY, world.plan.keys()), plan.valueBytes(), 0);
  }

  private WriteRequest.@Nullable Idempotency newIdempotency() {
    return plan.retries()
        ? TestRequests.idempotency("b" + values, new Receipt.Fingerprint(values, 0))
        : null;
  }

  private void sendBulkWrite(Change change, WriteRequest.@Nullable Idempotency idempotency) {
    waitingBulkWrites++;
    send(change, idempotency, plan.quorum(), plan.timeoutNanos());
  }

  private Change bystandersWrite() {
    return put(BYSTANDERS_KEY, Long.BYTES, 0);
  }

  private Change renewal() {
    var present = new Condition(EntityTags.ANY, null);
    return new Change(world.oracle.keys.get(LOCK), null, present, LOCK_TTL_MILLIS);
  }

  private Change put(int key, int valueBytes, long ttlMillis) {
    values++;
    byte[] value = ByteBuffer.allocate(valueBytes).putLong(values).array();
    return new Change(world.oracle.keys.get(key), value, Condition.NONE, ttlMillis);
  }

  private void sendDefault(Change change) {
    send(change, null, plan.usualQuorum(), LoadPlan.DEFAULT_TIMEOUT_NANOS);
  }

  private void send(
      Change change,
      WriteRequest.@Nullable Idempotency idempotency,
      LoadPlan.Quorum quorum,
      long timeoutNanos) {
    clients.send(
        leader, List.of(change), idempotency, quorum.followers(), quorum.zones(), timeoutNanos);
  }

  @Override
  public void onCompleted(ClientRequest request, WriteResult result) {
    respond(request, /* queueTimeout= */ false);
  }

  @Override
  public void onRefused(ClientRequest request, Refusal refusal) {
    respond(request, refusal.kind() == Refusal.Kind.QUEUE_TIMEOUT);
  }

  private void respond(ClientRequest request, boolean queueTimeout) {
    leader
        .uplink()
        .newFlow()
        .send(LoadPlan.RESPONSE_BYTES, () -> onResponse(request, queueTimeout));
  }

  private void onResponse(ClientRequest request, boolean queueTimeout) {
    switch (Sender.of(request, world)) {
      case LOCK_HOLDER -> afterPause(() -> sendDefault(renewal()));
      case BYSTANDER -> afterPause(() -> sendDefault(bystandersWrite()));
      case OTHER_BYSTANDER -> afterPause(this::sendWithOtherQuorum);
      case CALLER -> onAttemptEnded(request, queueTimeout);
      case BULK_WRITER -> {
        waitingBulkWrites--;
        if (plan.retries() && request.outcome != Waiter.Outcome.CONFIRMED) {
          failed.add(request);
        }
      }
    }
  }

  private void afterPause(Runnable next) {
    clients.forgetEndedRequests();
    world.timeline.after(PAUSE_NANOS, next);
  }
}
