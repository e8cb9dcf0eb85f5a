package io.quorate.core.sim.clients;

import io.quorate.core.TestRequests;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Receipt;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Simulated clients, which write and read a few keys at random times. */
public final class Clients {

  private static final int MAX_RETRYABLE = 12;

  private final SimWorld world;
  private final SplittableRandom random;

  /** Draws the long timeouts, and what their clients do. */
  private final SplittableRandom patience;

  /** Whether some requests of this seed have a long timeout. */
  private final boolean longTimeouts;

  private final ValueClients values;
  private final Pipelines pipelines;

  private long requests;
  private boolean stopped;

  /**
   * Whether quorums below an automatic minimum are drawn. That stops at times, so that the minimum
   * rises.
   */
  private boolean smallQuorums = true;

  private final List<ClientRequest> outstanding = new ArrayList<>();

  /** The first attempts of the latest requests that have an idempotency key. */
  private final List<ClientRequest> retryable = new ArrayList<>();

  public Clients(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("clients");
    this.patience = world.randomFor("long timeouts");
    this.values = new ValueClients(world);
    this.pipelines = new Pipelines(world);
    this.longTimeouts = patience.nextBoolean();
    world.timeline.after(Plan.MILLI, this::next);
    if (world.plan.availability().automaticMinimum() || world.plan.changesMinimum()) {
      toggleSmallQuorums();
    }
  }

  private void toggleSmallQuorums() {
    smallQuorums = !smallQuorums;
    world.timeline.after(
        random.nextLong((smallQuorums ? 30 : 200) * Plan.MILLI), this::toggleSmallQuorums);
  }

  /** Sends one change with this quorum, outside the random workload. */
  public ClientRequest send(SimNode node, Change change, int quorum) {
    return send(node, change, quorum, 1, Plan.LINK_TIMEOUT_NANOS);
  }

  public ClientRequest send(SimNode node, Change change, int quorum, int zones, long timeoutNanos) {
    return send(node, List.of(change), null, quorum, zones, timeoutNanos);
  }

  /**
   * Sends changes with a long timeout, outside the random workload. Unless all are puts, the
   * request gets an idempotency key.
   */
  public ClientRequest sendWithLongTimeout(
      SimNode node, List<Change> changes, int quorum, int zones) {
    requests++;
    WriteRequest.@Nullable Idempotency idempotency =
        changes.stream().anyMatch(change -> change.value() == null)
            ? world.transactionClients.drawId(requests, node.node().clusterMillis(node.nowNanos()))
            : null;
    return send(node, changes, idempotency, quorum, zones, Plan.LONG_TIMEOUT_NANOS);
  }

  /** Retries a request that has an idempotency key, outside the random workload. */
  public void retryWithLongTimeout(SimNode node, ClientRequest first) {
    send(
        node,
        first.changes,
        first.idempotency,
        first.required,
        first.zones,
        Plan.LONG_TIMEOUT_NANOS);
  }

  ClientRequest send(
      SimNode node,
      List<Change> changes,
      WriteRequest.@Nullable Idempotency idempotency,
      int quorum,
      int zones,
      long timeoutNanos) {
    long deadlineNanos = node.nowNanos() + timeoutNanos;
    var request = new ClientRequest(world, node, changes, idempotency, quorum, deadlineNanos);
    request.zones = zones;
    node.run(() -> send(node, request));
    return request;
  }

  /** Sends one more request of the random workload, with this quorum. */
  public void sendWithQuorum(SimNode node, int quorum) {
    node.run(() -> write(node, random.nextInt(world.plan.keys()), () -> quorum));
  }

  public void stop() {
    stopped = true;
  }

  /**
   * The clients with a long timeout hang up if these voters lack their quorum, their zones or their
   * node. Not promised: "A node may not learn that it was removed".
   */
  public void hangUpIfImpossible(List<SimNode> voters) {
    for (ClientRequest request : outstandingRequests()) {
      if (hasLongTimeout(request)
          && (isUnawareOfRemoval(request.node, voters)
              || request.required >= voters.size()
              || request.zones > ZonePlan.spannedBy(voters))) {
        hangUp(request);
      }
    }
  }

  public static boolean isUnawareOfRemoval(SimNode node, List<SimNode> voters) {
    Membership stored = node.node().state().membership();
    return !voters.contains(node) && stored != null && !stored.isRemoved();
  }

  /** The requests whose client still waits for the response of a running process. */
  public List<ClientRequest> outstandingRequests() {
    forgetEndedRequests();
    return List.copyOf(outstanding);
  }

  void forgetEndedRequests() {
    outstanding.removeIf(
        request -> request.isDone() || request.hungUp || !request.isProcessAlive());
  }

  private void next() {
    if (stopped) {
      return;
    }
    int burstEvery = world.scenario.isSwarm() ? 150 : 40;
    int burst = random.nextInt(burstEvery) == 0 ? random.nextInt(10, 70) : 1;
    SimNode leader = world.leader();
    SimNode node = leader == null || random.nextInt(8) == 0 ? anyLeader() : leader;
    for (int i = 0; i < burst; i++) {
      int key = random.nextInt(world.plan.keys());
      int choice = random.nextInt(100);
      if (choice < 60 || burst > 1) {
        node.run(() -> write(node, key, this::drawQuorum));
      } else if (choice < 80) {
        node.run(() -> world.oracle.readConfirmed(node, key));
      } else if (choice < 90) {
        world.anyNode(random).readLocal(key);
      } else {
        SimNode any = world.anyNode(random);
        any.run(() -> world.oracle.readYourWrites.read(any));
      }
    }
    world.timeline.after(1 + random.nextLong(2 * world.plan.writeEveryNanos()), this::next);
  }

  /** Some clients do not know the new leader yet. */
  private SimNode anyLeader() {
    SimNode node = world.anyNode(random);
    for (int tries = 0; tries < 3 && !node.isServing(); tries++) {
      node = world.anyNode(random);
    }
    return node;
  }

  /** Sends a new request, or retries one that has an idempotency key. */
  private void write(SimNode node, int key, IntSupplier quorum) {
    if (!retryable.isEmpty() && random.nextInt(12) == 0) {
      retry(node, retryable.get(random.nextInt(retryable.size())));
      return;
    }
    requests++;
    List<Change> items = world.listClients.draw();
    List<Change> changes = items.isEmpty() ? drawChanges(node, key) : items;
    WriteRequest.@Nullable Idempotency idempotency =
        random.nextInt(6) == 0
            ? TestRequests.idempotency("r" + requests, new Receipt.Fingerprint(requests, 0))
            : world.sequenceClients.draw(requests, node.node().clusterMillis(node.nowNanos()));
    if (idempotency == null && (!items.isEmpty() || changes.stream().anyMatch(Change::hasResult))) {
      idempotency =
          world.transactionClients.drawId(requests, node.node().clusterMillis(node.nowNanos()));
    }
    if (idempotency != null && !items.isEmpty()) {
      idempotency = idempotency.ofList(items, ListClients.ALL_KEYS);
    }
    ClientRequest request =
        new ClientRequest(world, node, changes, idempotency, quorum.getAsInt(), drawDeadline(node));
    request.isList = !items.isEmpty();
    send(node, request);
    if (idempotency != null) {
      retryable.add(request);
      if (retryable.size() > MAX_RETRYABLE) {
        retryable.remove(0);
      }
      maybeRetry(node, request);
    }
  }

  private void send(SimNode node, ClientRequest request) {
    if (!stopped) {
      request.zones = world.zones.drawRequired(request, random);
      request.connection = pipelines.draw(node);
      maybeHangUp(request);
    }
    node.pendingRequests.add(request);
    outstanding.add(request);
    world.tell(observer -> observer.onClientRequest(request));
    boolean leads = node.node().role().isLeader();
    node.node().clients().propose(request.toWriteRequest(), node.nowNanos());
    world.oracle.observeAppended(node);
    if (leads && request.idempotency == null && node.pendingRequests.contains(request)) {
      boolean unconditional =
          request.changes.stream().allMatch(each -> each.condition().equals(Condition.NONE));
      world.events.record(unconditional ? SimEvent.WRITE_HELD : SimEvent.CONDITION_WAITED);
    }
  }

  /** Half of the clients with a long timeout hang up, and most of those then retry. */
  private void maybeHangUp(ClientRequest request) {
    if (!hasLongTimeout(request) || patience.nextBoolean()) {
      return;
    }
    world.timeline.after(
        patience.nextLong(60 * Plan.MILLI),
        () -> {
          if (request.isDone()) {
            return;
          }
          hangUp(request);
          SimNode leader = world.leader();
          if (!stopped && leader != null && patience.nextInt(4) > 0) {
            leader.run(() -> retry(leader, request));
          }
        });
  }

  private static boolean hasLongTimeout(ClientRequest request) {
    return request.deadlineNanos - request.node.nowNanos() > Plan.LONG_TIMEOUT_NANOS / 2;
  }

  private void hangUp(ClientRequest request) {
    world.trace(() -> "the client of " + request + " hangs up");
    world.events.record(SimEvent.HUNG_UP);
    request.hungUp = true;
  }

  /** May retry immediately at the same node, and later at whichever node leads by then. */
  private void maybeRetry(SimNode node, ClientRequest first) {
    if (random.nextInt(3) == 0) {
      retry(node, first);
    }
    if (random.nextBoolean()) {
      world.timeline.after(
          random.nextLong(120 * Plan.MILLI),
          () -> {
            SimNode leader = world.leader();
            if (!stopped && leader != null) {
              leader.run(() -> retry(leader, first));
            }
          });
    }
  }

  /** Retries the request, or reuses its idempotency key for another payload by mistake. */
  private void retry(SimNode node, ClientRequest first) {
    WriteRequest.Idempotency idempotency = first.idempotency;
    if (idempotency == null || !node.isRunning()) {
      return;
    }
    boolean same = random.nextInt(8) > 0;
    requests++;
    if (same && first.isList) {
      send(node, world.listClients.retry(first, node, drawDeadline(node)));
      return;
    }
    var again =
        new ClientRequest(
            world,
            node,
            same ? first.changes : drawChanges(node, random.nextInt(world.plan.keys())),
            same
                ? idempotency
                : new WriteRequest.Idempotency(
                    idempotency.id(),
                    new Receipt.Fingerprint(requests, requests),
                    idempotency.timeMillis(),
                    null),
            first.required,
            drawDeadline(node));
    send(node, again);
  }

  /** Draws changes to one or several keys. */
  private List<Change> drawChanges(SimNode node, int first) {
    List<Change> quiet = world.graceClients.drawQuietWrite(node.node().store());
    if (!quiet.isEmpty()) {
      return quiet;
    }
    int all = world.graceClients.busyKeys();
    int count =
        random.nextInt(7) == 0 ? random.nextInt(2, Math.min(Plan.MAX_BATCH_KEYS, all) + 1) : 1;
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      changes.add(drawChange(node, (first + i) % all, count == 1 ? 80 : 8));
    }
    Store store = node.node().store();
    List<Change> adapted = world.transactionClients.adapt(store, world.leaseClients.adapt(changes));
    return values.adapt(store, world.graceClients.adapt(adapted));
  }

  private Change drawChange(SimNode node, int key, int maxPadding) {
    byte @Nullable [] value = random.nextInt(4) == 0 ? null : value(maxPadding);
    boolean expires = value != null && random.nextInt(5) == 0;
    return new Change(
        world.oracle.keys.get(key),
        value,
        value == null ? Condition.NONE : drawCondition(node, key),
        expires ? drawTimeToLive() : 0);
  }

  private long drawTimeToLive() {
    return switch (random.nextInt(5)) {
      case 0 -> Plan.YEAR_MILLIS / 12;
      case 1, 2 -> random.nextLong(1, 20);
      default -> random.nextLong(1, 150);
    };
  }

  /** About one write in four has a condition, which holds about half the time. */
  private Condition drawCondition(SimNode node, int key) {
    int choice = random.nextInt(20);
    if (choice == 0) {
      return new Condition(null, EntityTags.ANY);
    } else if (choice == 1) {
      return new Condition(EntityTags.ANY, null);
    }
    Entry seen = choice < 5 ? node.node().store().newest(world.oracle.keys.get(key)) : null;
    if (seen == null) {
      return Condition.NONE;
    }
    EntityTags tags = new EntityTags(false, List.of(seen.revision()));
    return choice < 4 ? new Condition(tags, null) : new Condition(null, tags);
  }

  private int drawQuorum() {
    int followers = world.plan.followers();
    int quorum = random.nextInt(50) == 0 ? followers + 1 : random.nextInt(followers + 1);
    return quorum == 0 || smallQuorums ? quorum : Math.max(quorum, followers / 2);
  }

  private long drawDeadline(SimNode node) {
    long shortNanos = drawTimeoutNanos();
    boolean isLong = longTimeouts && patience.nextInt(6) == 0;
    return node.nowNanos() + (isLong ? Plan.LONG_TIMEOUT_NANOS + shortNanos : shortNanos);
  }

  private long drawTimeoutNanos() {
    return switch (random.nextInt(4)) {
      case 0 -> Plan.MILLI;
      case 1 -> 4 * Plan.MILLI;
      case 2 -> 20 * Plan.MILLI;
      default -> 100 * Plan.MILLI;
    };
  }

  /** A value of random size that contains the number of its request. */
  private byte[] value(int maxPadding) {
    String text = "value " + requests + " ".repeat(random.nextInt(maxPadding));
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
