package io.quorate.core.sim.clients;

import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.EntityTags;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * In one seed out of five, clients wait for one or both of the first two keys, as for locks. They
 * poll and disconnect at random. Expiries and the other clients' deletes release the locks. In a
 * third of those seeds, some clients wait for a value instead.
 */
public final class WaitWorkload {

  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);
  private static final long RESERVE_NANOS = 4 * Plan.MILLI;

  private final SimWorld world;
  private final SplittableRandom random;
  private final SplittableRandom patience;
  private final SplittableRandom values;
  private final boolean awaitsValues;

  /** For each key, the number of the last signal: a value that waiters expect. */
  private final Map<Key, Long> signals = new HashMap<>();

  private long arrivals;
  private boolean stopped;

  public WaitWorkload(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("waiters");
    this.patience = world.randomFor("long timeouts of waiters");
    this.values = world.randomFor("values of waiters");
    this.awaitsValues = values.nextInt(3) == 0;
    if (world.hasFeature(random, 5) && !world.transactionClients.runsApplications) {
      world.timeline.after(Plan.MILLI, this::next);
    }
  }

  public void stop() {
    stopped = true;
  }

  private void next() {
    if (!stopped) {
      SimNode leader = world.leader();
      SimNode node = leader == null || random.nextInt(10) == 0 ? world.anyNode(random) : leader;
      node.run(() -> arrive(node));
      world.timeline.after(1 + random.nextLong(8 * Plan.MILLI), this::next);
    }
  }

  private void arrive(SimNode node) {
    arrivals++;
    IntStream keys = random.nextInt(5) == 0 ? IntStream.of(0, 1) : IntStream.of(random.nextInt(2));
    List<Change> changes = lock(keys).stream().map(this::maybeAwaitValue).toList();
    WriteRequest.@Nullable Idempotency idempotency =
        random.nextInt(5) == 0
            ? TestRequests.idempotency("w" + arrivals, new Receipt.Fingerprint(arrivals, 1))
            : null;
    int quorum = random.nextInt(world.plan.followers() + 1);
    var request = new ClientRequest(world, node, changes, idempotency, quorum, node.nowNanos());
    // A short wait often ends while an earlier waiter's place is reserved.
    long maxWaitNanos = patience.nextInt(3) == 0 ? RESERVE_NANOS : 150 * Plan.MILLI;
    send(request, 0, node.nowNanos() + random.nextLong(maxWaitNanos));
  }

  private List<Change> lock(IntStream keys) {
    byte[] value = ("waiter " + arrivals).getBytes(StandardCharsets.UTF_8);
    long ttlMillis = random.nextLong(1, 30);
    return keys.mapToObj(key -> new Change(world.oracle.keys.get(key), value, ABSENT, ttlMillis))
        .toList();
  }

  /** Several waiters may expect the same signal. */
  private Change maybeAwaitValue(Change lock) {
    if (!awaitsValues || values.nextBoolean()) {
      return lock;
    }
    Key key = lock.key();
    world.timeline.after(values.nextLong(20 * Plan.MILLI), () -> signal(key));
    long expected = signals.getOrDefault(key, 0L) + values.nextInt(3);
    return new Change(
        key, lock.value(), Condition.of(null, null, signalValue(expected)), lock.ttlMillis());
  }

  /** Puts the key's next signal, which may expire before a waiter for two keys has its turn. */
  private void signal(Key key) {
    SimNode leader = world.leader();
    if (stopped || leader == null) {
      return;
    }
    byte[] value = signalValue(signals.merge(key, 1L, Long::sum));
    var put = new Change(key, value, Condition.NONE, values.nextLong(10));
    int quorum = values.nextInt(world.plan.followers() + 1);
    leader.run(
        () -> {
          long deadlineNanos = leader.nowNanos() + Plan.LINK_TIMEOUT_NANOS;
          var request = new ClientRequest(world, leader, List.of(put), null, quorum, deadlineNanos);
          leader.pendingRequests.add(request);
          leader.node().clients().propose(request.toWriteRequest(), leader.nowNanos());
        });
  }

  private static byte[] signalValue(long number) {
    return ("signal " + number).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Sends a short wait with a long timeout, outside the random workload. The client does not poll,
   * and may disconnect.
   */
  public void sendWithLongTimeout(SimNode node, int key, int quorum, int zones) {
    arrivals++;
    var request =
        new ClientRequest(world, node, lock(IntStream.of(key)), null, quorum, node.nowNanos());
    request.zones = zones;
    long endNanos = node.nowNanos() + random.nextLong(Plan.LINK_TIMEOUT_NANOS);
    var options =
        new WaitingWrite.Options(0, endNanos, endNanos, RESERVE_NANOS, Plan.LONG_TIMEOUT_NANOS);
    var client = new WaitingClient(request, options, this::pollAgain);
    node.run(() -> node.node().clients().enqueue(client.write, node.nowNanos()));
    if (random.nextBoolean()) {
      world.timeline.after(
          random.nextLong(2 * Plan.LINK_TIMEOUT_NANOS), () -> node.run(() -> disconnect(client)));
    }
  }

  private void send(ClientRequest request, long ticket, long endNanos) {
    SimNode node = request.node;
    long pollEndNanos = node.nowNanos() + random.nextLong(80 * Plan.MILLI);
    long shortNanos = random.nextLong(1, 40) * Plan.MILLI;
    long timeoutNanos = patience.nextInt(4) == 0 ? Plan.LONG_TIMEOUT_NANOS : shortNanos;
    var options =
        new WaitingWrite.Options(ticket, endNanos, pollEndNanos, RESERVE_NANOS, timeoutNanos);
    var client = new WaitingClient(request, options, this::pollAgain);
    node.node().clients().enqueue(client.write, node.nowNanos());
    if (random.nextInt(4) == 0) {
      later(client, 30 * Plan.MILLI, () -> disconnect(client));
    }
  }

  private void pollAgain(WaitingClient client) {
    later(
        client,
        2 * RESERVE_NANOS,
        () -> {
          client.reservedBy = null;
          send(client.request, client.ticket, client.options.endNanos());
        });
  }

  private void disconnect(WaitingClient client) {
    client.abandoned = true;
    client.reservedBy = null;
    SimNode node = client.request.node;
    node.node().clients().withdraw(client.write, /* abandoned= */ true, node.nowNanos());
    world.oracle.waits.add(client);
  }

  private void later(WaitingClient client, long maxNanos, Runnable step) {
    Runnable guarded =
        () -> {
          if (!stopped && !client.abandoned && client.isProcessAlive()) {
            step.run();
          }
        };
    world.timeline.after(random.nextLong(maxNanos), () -> client.request.node.run(guarded));
  }
}
