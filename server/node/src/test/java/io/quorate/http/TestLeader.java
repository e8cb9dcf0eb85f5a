package io.quorate.http;

import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Settings;
import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.Node;
import io.quorate.core.TestRequests;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.Store;
import io.quorate.core.view.ArrivalCounts;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.QuorumStatus;
import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.core.view.WriteView;
import io.quorate.core.view.ZoneStatus;
import io.quorate.http.text.QuorumRange;
import io.quorate.metrics.Durations;
import io.quorate.peer.convergence.Convergence;
import io.quorate.peer.link.DelayError;
import io.quorate.peer.link.RoundTrip;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Role;
import io.quorate.replication.api.WriteReport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A real core leader with real followers. The test controls when mutations are delivered. Calls
 * from several threads are serialized.
 */
public final class TestLeader extends NoOpOutbox implements LeaderReplica {

  static final LeaderLimits LIMITS = new TestLimits().make();

  /** Enough rounds to collect votes, become leader and connect each follower. */
  private static final int ROUNDS_TO_CONNECT = 4;

  private record Undelivered(int follower, ProcessIdentity process, List<Mutation> write) {}

  private final List<Node> followers;
  private final List<Undelivered> undelivered = new ArrayList<>();
  private final ArrayDeque<Runnable> calls = new ArrayDeque<>();
  private final Node core;
  private final Leader leader;
  private final Map<Integer, Long> sessions = new TreeMap<>();
  private final Set<Integer> lost = new TreeSet<>();
  private long nowNanos;
  private boolean delivers = true;
  private Settings settings;
  private @Nullable Settings concurrentSettings;

  /** Whether {@link #change} reports that this node is no longer the leader. */
  public boolean leadershipEnded;

  /** The recorded calls of {@link #switchOver}, and its stubbed result. */
  public final List<String> switchovers = new ArrayList<>();

  public CompletionStage<ClusterChangeResult> switchover = new CompletableFuture<>();

  /** What {@link #members} returns. */
  public Members members = new Members(1, List.of());

  /** The recorded calls of {@link #changeMembers}, and its stubbed result. */
  public final List<String> changes = new ArrayList<>();

  public CompletionStage<ClusterChangeResult> change = new CompletableFuture<>();

  /** Controls the result of {@link #confirmedReadState}; the hook below runs first. */
  public boolean readLeaseExpired;

  public boolean fenced;

  public Runnable beforeReadLeaseIsRead = () -> {};

  /** Runs at the start of {@link #servingState}. */
  public Runnable beforeServingStateIsRead = () -> {};

  /** What {@link #awaitReadLease} does before it reports whether the read lease holds. */
  public Runnable whileAwaitingReadLease = () -> {};

  /** What {@link #deleteExpired} returned while mutations are held. The test completes it. */
  public CompletableFuture<Boolean> expiryRetry = new CompletableFuture<>();

  /** States that {@link #servingState} returns before the real one, one for each call. */
  public final ArrayDeque<ServingState> earlierStates = new ArrayDeque<>();

  /** What {@link #clusterMillis()} returns. */
  public long clusterMillis;

  public int minWriteQuorum = 1;
  public boolean commitsSettings = true;
  public boolean automaticQuorum;

  /** The recorded calls of {@link #changeQuorums}, and its stubbed result. */
  public final List<QuorumChange> quorumChanges = new ArrayList<>();

  public ClusterChangeOutcome quorumOutcome =
      new ClusterChangeOutcome(ClusterChangeOutcome.Kind.DONE, "", 1, 0);

  public final TestNode node =
      new TestNode(this::store) {
        @Override
        public CompletableFuture<VersionWaitOutcome> awaitVersion(
            Revision revision, long timeoutNanos, long requestBytes) {
          return awaitInCore(revision, timeoutNanos);
        }
      };

  /** How the next write is refused; null to accept the write. */
  public @Nullable Refusal refusal;

  /** Thrown by the next write; null for none. */
  public @Nullable RuntimeException failure;

  /** Returned by {@link #unready}. */
  public Optional<String> unready = Optional.empty();

  /** What {@link #convergence} returns. */
  public Convergence convergence = new Convergence(true, 7, 1, 3, "ab", List.of(), List.of(), null);

  public long convergenceTimeoutNanos;

  public boolean lastWriteSkippedLog;

  public TestLeader(int followers) {
    this(followers, LIMITS);
  }

  public TestLeader(int followers, LeaderLimits limits) {
    node.promotion =
        CompletableFuture.completedFuture(
            new ClusterChangeResult.Refused("this node leads already"));
    this.followers =
        IntStream.range(0, followers)
            .mapToObj(i -> Cores.follower(new ProcessIdentity(i + 1, i + 1)))
            .toList();
    List<String> names = IntStream.range(0, followers).mapToObj(i -> "f" + i).toList();
    int majority = new QuorumRange(followers, 1).majority();
    core = Cores.leader(names, majority, limits, this);
    leader = Cores.leaderOf(core);
    settings = new Settings(majority, 0, 0, 5_000_000_000L);
    for (int round = 0; round < ROUNDS_TO_CONNECT; round++) {
      passTime(LIMITS.heartbeatNanos());
    }
  }

  /** From now on mutations stay undelivered until {@link #deliver}. */
  public TestLeader holding() {
    delivers = false;
    return this;
  }

  /** Delivers the write that begins with this version to this follower, if that is outstanding. */
  public synchronized void deliver(int follower, long version) {
    for (Undelivered pending : List.copyOf(undelivered)) {
      if (pending.follower() == follower && pending.write().get(0).version() == version) {
        undelivered.remove(pending);
        arrive(pending);
      }
    }
    run();
  }

  private void arrive(Undelivered pending) {
    calls.add(
        () ->
            core.peers()
                .onAppendReply(
                    pending.follower(),
                    Cores.send(
                        followers.get(pending.follower()),
                        leader.replicator().newAppendRequest(pending.process(), pending.write()),
                        nowNanos),
                    nowNanos));
  }

  public synchronized void passTime(long nanos) {
    nowNanos += nanos;
    core.tick(nowNanos);
    run();
  }

  public synchronized void stopLeading() {
    core.stop();
  }

  /** Makes a request to this follower fail; later ones get no response. */
  public synchronized void lose(int follower) {
    lost.add(follower);
    core.peers().onRequestFailed(follower, sessions.getOrDefault(follower, 0L), nowNanos);
  }

  public long lastVersion() {
    return leader.lastVersion();
  }

  private void run() {
    for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
      call.run();
    }
  }

  @Override
  public void openSession(int follower, long session) {
    sessions.put(follower, session);
    undelivered.removeIf(pending -> pending.follower() == follower);
  }

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
    if (lost.contains(follower)) {
      return;
    }
    calls.add(
        () ->
            core.peers()
                .onHeartbeatReply(
                    follower,
                    heartbeatNumber,
                    Cores.send(followers.get(follower), heartbeat, nowNanos),
                    nowNanos));
  }

  @Override
  public void append(int follower, ProcessIdentity process, List<Mutation> write) {
    Undelivered pending = new Undelivered(follower, process, write);
    if (delivers) {
      arrive(pending);
    } else {
      undelivered.add(pending);
    }
  }

  @Override
  public void snapshot(int follower, SnapshotChunk chunk) {
    calls.add(
        () ->
            core.peers()
                .onSnapshotReply(
                    follower,
                    chunk,
                    Cores.send(followers.get(follower), chunk, nowNanos),
                    nowNanos));
  }

  @Override
  public int followers() {
    return followers.size();
  }

  @Override
  public List<String> followerIds() {
    return IntStream.range(0, followers.size()).mapToObj(number -> "follower-" + number).toList();
  }

  @Override
  public CompletionStage<Samples> samples(long after) {
    return CompletableFuture.completedStage(new Samples(0, List.of()));
  }

  @Override
  public boolean isBetweenLeaders() {
    return false;
  }

  @Override
  public ServingState servingState() {
    beforeServingStateIsRead.run();
    return earlierStates.isEmpty() ? leader.servingState() : earlierStates.remove();
  }

  @Override
  public synchronized <T> CompletionStage<T> readState(Function<NodeState, T> read) {
    return CompletableFuture.completedFuture(read.apply(core.state()));
  }

  @Override
  public synchronized void write(WriteRequest request) {
    lastWriteSkippedLog = request.skipsLog();
    RuntimeException thrown = failure;
    if (thrown != null) {
      throw thrown;
    }
    Refusal refused = refusal;
    if (refused != null) {
      request.waiter().refused(refused);
      return;
    }
    long timeoutNanos = request.deadlineNanos() - System.nanoTime();
    var simulated =
        TestRequests.write(
            request.changes(),
            request.idempotency(),
            request.writeQuorum(),
            nowNanos + timeoutNanos,
            request.waiter());
    core.clients().propose(request.isList() ? simulated.asList() : simulated, nowNanos);
    run();
  }

  @Override
  public synchronized CompletionStage<Optional<WriteReport>> find(Revision revision) {
    WriteView write = leader.findWrite(revision);
    if (write == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    List<WriteReport.Holder> holders =
        IntStream.range(0, followers.size())
            .mapToObj(
                i ->
                    new WriteReport.Holder(
                        "f" + i, leader.followers().hasAcknowledged(i, revision.version())))
            .toList();
    return CompletableFuture.completedFuture(
        Optional.of(
            new WriteReport(
                revision.epoch(),
                revision.version(),
                write.mutation().key(),
                write.required(),
                write.confirmed(),
                holders)));
  }

  @Override
  public Settings settings() {
    return settings;
  }

  /** Applies these settings just before the next change, as a concurrent request would. */
  public void changeConcurrently(Settings concurrent) {
    concurrentSettings = concurrent;
  }

  @Override
  public CompletionStage<Change> change(
      Settings from, Settings to, boolean inherited, long timeoutNanos) {
    if (leadershipEnded) {
      return CompletableFuture.completedFuture(Change.NOT_LEADING);
    }
    Settings concurrent = concurrentSettings;
    concurrentSettings = null;
    if (concurrent != null) {
      settings = concurrent;
    }
    boolean current = settings.equals(from);
    if (current) {
      settings = to;
    }
    Change applied = inherited && !commitsSettings ? Change.UNCOMMITTED : Change.APPLIED;
    return CompletableFuture.completedFuture(current ? applied : Change.CONFLICT);
  }

  @Override
  public CompletionStage<Convergence> convergence(long timeoutNanos) {
    convergenceTimeoutNanos = timeoutNanos;
    return CompletableFuture.completedFuture(convergence);
  }

  @Override
  public CompletionStage<Arrivals> arrivals() {
    return CompletableFuture.completedFuture(new Arrivals(List.of(), 0));
  }

  @Override
  public NodeServices node() {
    return node;
  }

  private synchronized CompletableFuture<VersionWaitOutcome> awaitInCore(
      Revision revision, long timeoutNanos) {
    CompletableFuture<VersionWaitOutcome> reached = new CompletableFuture<>();
    core.clients().awaitVersion(revision, nowNanos + timeoutNanos, 0, reached::complete, nowNanos);
    return reached;
  }

  @Override
  public Store store() {
    return leader.store();
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return CompletableFuture.completedFuture(STATUS);
  }

  @Override
  public synchronized CompletionStage<Measures> measures() {
    Durations roundTrips = new Durations();
    roundTrips.add(40_500);
    Measures.OfFollower follower =
        new Measures.OfFollower("f0:8080", false, 3_000_000_000L, roundTrips.counts());
    return CompletableFuture.completedFuture(
        new Measures(
            STATUS,
            null,
            new Measures.OfLeader(
                leader.writes().status().load(), 0, 2_000_000_000L, List.of(follower, follower))));
  }

  @Override
  public synchronized void observeWrites(WriteObserver observer) {
    leader.writes().setObserver(observer);
  }

  @Override
  public synchronized void enqueue(WaitingWrite write) {
    core.clients().enqueue(write, nowNanos);
    run();
  }

  @Override
  public void withdraw(WaitingWrite write, boolean abandoned) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<String> notReadyReason() {
    return unready;
  }

  @Override
  public CompletionStage<ClusterChangeResult> switchOver(String to, long timeoutNanos) {
    switchovers.add(to + " " + timeoutNanos);
    return switchover;
  }

  @Override
  public CompletionStage<Members> members() {
    return CompletableFuture.completedStage(members);
  }

  @Override
  public CompletionStage<ClusterChangeResult> changeMembers(
      @Nullable HttpUrl add, @Nullable String remove, long timeoutNanos) {
    changes.add(add + " for " + remove + " " + timeoutNanos);
    return change;
  }

  @Override
  public ServingState confirmedReadState() {
    beforeReadLeaseIsRead.run();
    if (fenced) {
      return ServingState.Basic.DIVERGED;
    }
    return readLeaseExpired ? ServingState.Basic.READ_LEASE_EXPIRED : servingState();
  }

  @Override
  public CompletionStage<Boolean> awaitReadLease(long deadlineNanos, long requestBytes) {
    whileAwaitingReadLease.run();
    return CompletableFuture.completedStage(!readLeaseExpired);
  }

  @Override
  public long clusterMillis() {
    return clusterMillis;
  }

  @Override
  public synchronized CompletionStage<?> deleteExpired(List<Key> keys, long deadlineNanos) {
    keys.forEach(
        key -> core.clients().deleteIfExpired(key, TimeUnit.MILLISECONDS.toNanos(clusterMillis)));
    run();
    expiryRetry = delivers ? CompletableFuture.completedFuture(true) : new CompletableFuture<>();
    return expiryRetry;
  }

  @Override
  public int fixedMinimum() {
    return minWriteQuorum;
  }

  @Override
  public boolean hasAutomaticQuorum() {
    return automaticQuorum;
  }

  @Override
  public CompletionStage<ClusterChangeOutcome> changeQuorums(
      QuorumChange requested, long timeoutNanos) {
    quorumChanges.add(requested);
    if (quorumOutcome.kind() == ClusterChangeOutcome.Kind.DONE) {
      minWriteQuorum = Objects.requireNonNullElse(requested.minimum(), minWriteQuorum);
      automaticQuorum = Objects.requireNonNullElse(requested.automaticDefault(), automaticQuorum);
    }
    return CompletableFuture.completedStage(quorumOutcome);
  }

  @Override
  public long defaultTimeoutNanos() {
    return settings.writeTimeoutNanos();
  }

  private static final QuorumStatus QUORUMS =
      new QuorumStatus(2, QuorumPolicy.Mode.AUTOMATIC, true);

  static final NodeStatus STATUS =
      new NodeStatus(
          "n0",
          "",
          Role.LEADER,
          2,
          "n0",
          "http://n0:8080",
          "00ff",
          "nio",
          9,
          9,
          7,
          new NodeStatus.HeldBack(2, 8, 3, 1),
          3,
          100_000L,
          1_000_000L,
          5,
          1,
          1234,
          2,
          new ArrivalCounts(30, 4, 1),
          List.of(
              new NodeStatus.QuorumCompletions(
                  2,
                  List.of(
                      new NodeStatus.QuorumCompletions.Completed("f0", 4),
                      new NodeStatus.QuorumCompletions.Completed("f1", 3)))),
          List.of(
              new NodeStatus.FollowerStatus(
                  "f0",
                  "http://f0:8080",
                  null,
                  "",
                  "streaming",
                  8,
                  1,
                  1,
                  null,
                  null,
                  false,
                  "is out of reach",
                  new DelayError(2, 10.5, 20.0, 30.0),
                  new RoundTrip(3, 40.5, 50.0, 60.0, 70.0),
                  30_500,
                  4321,
                  7,
                  false)),
          new NodeStatus.Durability(
              true, "always", "nothing that was acknowledged", 77, 8, OptionalLong.of(900)),
          new NodeStatus.ElectionStatus(
              true,
              3,
              QUORUMS,
              2_000_000_000L,
              1_500_000L,
              true,
              true,
              1,
              new FaultTolerance(6, 5, 3, QUORUMS, ZoneStatus.NONE),
              null,
              "00000000000000c1",
              true,
              List.of(new EpochState.Ancestor(new Leadership(2, 0xa7), 9))),
          new NodeStatus.Health(
              500,
              1024,
              List.of(HealthProblem.Kind.FOLLOWER_UNAVAILABLE.because("f0 is out of reach")),
              7L,
              null));

  /** Node ids to revisions, null where a node has none. */
  public static Map<String, @Nullable String> versions(String leader, @Nullable String follower) {
    Map<String, @Nullable String> versions = new TreeMap<>();
    versions.put("n0", leader);
    versions.put("f0", follower);
    return versions;
  }

  @Override
  public int possibleZones() {
    return 1;
  }
}
