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
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The clients of an overloaded cluster: bulk writers, readers of large values, the holder of a
 * lock, and a bystander that sends one small default write at a time.
 */
public final class LoadClients implements Observer {

  /** Who has sent a request. */
  public enum Sender {
    BULK_WRITER,
    LOCK_HOLDER,
    BYSTANDER;

    public static Sender of(ClientRequest request, SimWorld world) {
      return switch (world.oracle.keys.indexOf(request.changes.get(0).key())) {
        case LOCK -> LOCK_HOLDER;
        case BYSTANDERS_KEY -> BYSTANDER;
        default -> BULK_WRITER;
      };
    }
  }

  // The keys. The bulk writers have all the others.
  public static final int LOCK = 0;
  private static final int BYSTANDERS_KEY = 1;
  private static final int FIRST_BULK_KEY = 2;

  /** 20 s with default settings. */
  private static final long LOCK_TTL_MILLIS = 10 * Plan.LINK_TIMEOUT_NANOS / Plan.MILLI;

  /** The pause of the lock's holder and of the bystander after each response. */
  private static final long PAUSE_NANOS = Plan.LINK_TIMEOUT_NANOS / 2;

  private static final int READ_BYTES = 1 << 20;

  private final SimWorld world;
  private final LoadPlan plan;
  private final Clients clients;
  private final SimNode leader;
  private final SplittableRandom random;

  /** The failed bulk writes that their clients will send again, oldest first. */
  private final ArrayDeque<ClientRequest> failed = new ArrayDeque<>();

  private int waitingBulkWrites;
  private long values;
  private boolean loadEnded;

  public LoadClients(SimWorld world, LoadPlan plan, SimNode leader) {
    this.world = world;
    this.plan = plan;
    this.clients = new Clients(world);
    this.leader = leader;
    this.random = world.randomFor("load");
    clients.stop();
    world.transactionClients.runsApplications = false; // these clients write any key
    world.addObserver(this);
  }

  /** Takes the lock, and starts the bystander. Both go on until the run ends. */
  public void startLightClients() {
    sendDefault(put(LOCK, Long.BYTES, LOCK_TTL_MILLIS));
    sendDefault(bystandersWrite());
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
    respond(request);
  }

  @Override
  public void onRefused(ClientRequest request, Refusal refusal) {
    respond(request);
  }

  private void respond(ClientRequest request) {
    leader.uplink().newFlow().send(LoadPlan.RESPONSE_BYTES, () -> onResponse(request));
  }

  private void onResponse(ClientRequest request) {
    switch (Sender.of(request, world)) {
      case LOCK_HOLDER -> sendAfterPause(this::renewal);
      case BYSTANDER -> sendAfterPause(this::bystandersWrite);
      case BULK_WRITER -> {
        waitingBulkWrites--;
        if (plan.retries() && request.outcome != Waiter.Outcome.CONFIRMED) {
          failed.add(request);
        }
      }
    }
  }

  private void sendAfterPause(Supplier<Change> next) {
    clients.forgetEndedRequests();
    world.timeline.after(PAUSE_NANOS, () -> sendDefault(next.get()));
  }
}
