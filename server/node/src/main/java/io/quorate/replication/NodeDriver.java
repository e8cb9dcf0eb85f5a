package io.quorate.replication;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.quorate.access.Credentials;
import io.quorate.cluster.Failover;
import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Identity;
import io.quorate.cluster.Settings;
import io.quorate.core.Node;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.Probe;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.FaultTolerance;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.memory.MemoryAccount;
import io.quorate.memory.NodeMemory;
import io.quorate.metrics.DurationCounts;
import io.quorate.peer.convergence.Digests;
import io.quorate.peer.convergence.LocalReplica;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.peer.link.FollowerLink;
import io.quorate.peer.link.Links;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Replica;
import io.quorate.replication.export.StateExport;
import io.quorate.replication.watch.Watches;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's core, whatever its role: gives the core the time, the links and the disk, passes
 * other nodes' requests to the core's loop, and publishes the current role to the HTTP layer.
 *
 * <pre>
 *  owned by the loop        core, links, pools, injected delays
 *  read by any thread       the store; the published role (volatile, written by the loop)
 *  on threads of their own  the log, digests, comparisons, snapshots, DNS lookups
 * </pre>
 */
public final class NodeDriver {

  private static final Logger LOG = LoggerFactory.getLogger(NodeDriver.class);

  private final Identity identity;
  private final EventLoop loop;
  private final Persistence persistence;
  private final NodeSettings nodeSettings;
  private final Failover failover;
  private final Links links;
  private final Node core;
  private final PeerRequestDispatcher requests;
  private final long writeTimeoutNanos;

  private final Digests digests;
  private final LocalReplica localReplica;
  private final StateExport export;
  private final Watches watches;

  private final PeerProblems problems;
  private final DiskHealth diskHealth;
  private final Health health;
  private final HealthLog healthLog;
  private final HistoryRecorder recorder;
  private final KnownMembers knownMembers = new KnownMembers(this);
  private final RolePublisher publisher;
  private final NodeServices services;

  private CoreMemory memory;

  private final Ticker ticker;
  private final PersistedReports persistedReports;

  private volatile Supplier<Optional<String>> followerProblem = Optional::empty;

  /** The newest version at the previous tick. */
  private long tickedVersion;

  private boolean ticking;

  /**
   * Does nothing before {@link #start}.
   *
   * @param loop owns the core
   * @param state the node's stored state, or an uninitialised one
   * @param credentials presented to other nodes
   * @param failover the same as in {@code nodeSettings}
   * @param settings used if the node is configured to lead, and for links before it leads
   * @param seed for the injected delays
   * @param subscriber receives the role that serves clients, at the start and at every change
   * @param failureHandler receives the exception that has stopped the core, once, on the loop
   */
  public NodeDriver(
      Identity identity,
      EventLoop loop,
      Class<? extends Channel> channelType,
      NodeSettings nodeSettings,
      Credentials credentials,
      Failover failover,
      NodeState state,
      Persistence persistence,
      Settings settings,
      int linkConnections,
      long seed,
      Consumer<Replica> subscriber,
      Consumer<Throwable> failureHandler) {
    this.identity = identity;
    this.loop = loop;
    this.ticker = new Ticker(loop, this::tick);
    this.persistedReports = new PersistedReports(loop, this::onPersisted);
    this.persistence = persistence;
    this.nodeSettings = nodeSettings;
    this.failover = failover;

    this.writeTimeoutNanos = settings.writeTimeoutNanos();
    this.links =
        new Links(
            loop,
            channelType,
            identity,
            credentials,
            failover,
            linkConnections,
            nodeSettings.limits().linkTimeoutNanos(),
            settings,
            seed);

    this.core =
        new Node(nodeSettings, state, links, new CoreListener(failureHandler), System.nanoTime());
    this.memory = new CoreMemory(core, NodeMemory.unlimited(), nodeSettings.limits());
    this.digests = new Digests(loop, core);
    this.localReplica = new LocalReplica(loop, core, this::refreshRole);
    // A secured node without a disk has no stored mark, but its backups need one.
    UnsecuredStart mark =
        credentials.authenticatesClients() ? UnsecuredStart.REFUSE : UnsecuredStart.ALLOW;
    this.export =
        new StateExport(
            loop, core, nodeSettings.initialMinimum(), mark.atLeast(persistence.unsecuredStart()));
    this.watches = new Watches(loop, core);
    this.problems = new PeerProblems(identity);
    this.recorder = new HistoryRecorder(this, ticker, nodeSettings.limits().linkTimeoutNanos());
    this.healthLog = new HealthLog(recorder.log());
    this.requests =
        new PeerRequestDispatcher(
            loop,
            core,
            identity,
            digests,
            localReplica,
            this::onNewLeader,
            recorder::onHeartbeat,
            this::afterPeerRequest,
            failover,
            problems);
    this.diskHealth = new DiskHealth(core.diskMonitor(), writeTimeoutNanos);
    this.health = new Health(this, nodeSettings.limits(), credentials);
    this.publisher = new RolePublisher(this, failover, subscriber);
    this.services = new LocalServices(this, export);
    links.serve(core, this::onWriteSent);
    persistence.keepGroupOpenWhile(links::isBatchFilling);
  }

  /**
   * Adds to the conditions under which a follower is ready. Call this before {@link #start}.
   *
   * @param forwardingProblem why this node cannot forward, or null; called on any thread
   */
  public void monitorFollower(
      CatchUpMonitor catchUp, Supplier<@Nullable String> forwardingProblem) {
    requests.reportHeartbeatsTo(catchUp);
    followerProblem =
        () ->
            Optional.ofNullable(catchUp.problem())
                .or(() -> Optional.ofNullable(forwardingProblem.get()));
  }

  /** Makes the core share this memory with the node's clients. Call this before {@link #start}. */
  public void share(NodeMemory shared) {
    memory = new CoreMemory(core, shared, nodeSettings.limits());
  }

  /** Adds the latencies of writes to the node's history. Call this before {@link #start}. */
  public void readLatenciesFrom(Supplier<Collection<DurationCounts>> histograms) {
    recorder.readLatenciesFrom(histograms);
  }

  /** Makes this node compare the replicas while it leads. Call this before {@link #start}. */
  public void compareEvery(Duration interval) {
    localReplica.compareEvery(interval);
  }

  long comparisonBytes() {
    return memory.memory().plan().comparisonBytes();
  }

  /** The account of writes on their way to the loop. Any thread may call. */
  MemoryAccount handoffs() {
    return memory.memory().handoffs();
  }

  /** Why this node is not ready although it knows its leader. Any thread may call. */
  Optional<String> followerProblem() {
    return followerProblem.get();
  }

  /** Starts as leader, candidate or follower. Completes once the role is published. */
  public CompletionStage<Void> start() {
    return CompletableFuture.runAsync(
        () -> {
          core.start(System.nanoTime());
          publisher.start();
          ticker.start();
        },
        loop);
  }

  /** As {@code OperatorRequests.overrideSettings}. Any thread may call. */
  public void overrideSettings(@Nullable SettingsOverride override) {
    loop.execute(() -> core.operator().overrideSettings(override));
  }

  private final class CoreListener implements NodeListener {

    private final Consumer<Throwable> failureHandler;

    CoreListener(Consumer<Throwable> failureHandler) {
      this.failureHandler = failureHandler;
    }

    @Override
    public void onStepEnded() {
      persistedReports.resume();
      if (!ticking) {
        ticker.wake();
      }
    }

    @Override
    public void onTransition() {
      publisher.onTransition();
      recorder.observeRole(System.nanoTime());
    }

    @Override
    public void onVote(VoteRequest request, boolean forSelf) {
      RoleLog.logVote(request, forSelf);
      recorder.observeRole(System.nanoTime());
      recorder.elections().onVote(request.proposed(), forSelf);
    }

    @Override
    public void onStepDown(Leadership ending, String reason) {
      RoleLog.logStepDown(ending, reason);
      knownMembers.rememberPeers();
      recorder.observeRole(System.nanoTime());
      recorder.elections().onStepDown(ending, reason);
    }

    @Override
    public void onHandover(HandoverReason reason, String preferredZone) {
      RoleLog.logHandover(reason, preferredZone);
      recorder.elections().onHandover(reason, preferredZone);
    }

    @Override
    public void onFailure(Throwable bug) {
      if (bug instanceof RejectedExecutionException && loop.isShuttingDown()) {
        return; // the last tasks of a loop cannot schedule others
      }
      try {
        // Other threads go on reading while the failure is logged.
        if (publisher.published() instanceof LeaderFacade leading) {
          leading.stopServing(ServingState.Basic.STOPPING);
        }
        ticker.stop();
      } finally {
        failureHandler.accept(bug);
      }
    }
  }

  /** Whether this leadership is still the current one. Runs on the loop. */
  boolean isLeader(LeaderHandle leader) {
    return core.role() instanceof LeaderRole leading && leading.handle().equals(leader);
  }

  /** Updates what other threads read of the core. Runs on the loop. */
  void refreshRole() {
    publisher.refresh();
  }

  /** The operations that are available in every role. */
  public NodeServices services() {
    return services;
  }

  /** The epoch that this node has entered; 0 before the first. Any thread may call. */
  public long epoch() {
    return publisher.epoch();
  }

  RolePublisher publisher() {
    return publisher;
  }

  boolean isDurable() {
    return nodeSettings.durable();
  }

  private void tick() {
    try {
      long now = System.nanoTime();
      ticking = true;
      long pausedNanos = ticker.pausedBefore(now);
      if (pausedNanos > 0) {
        core.onPaused(pausedNanos);
        links.onPaused(pausedNanos, now);
      }
      core.tick(now);
      memory.rebalance(now);
      diskHealth.refresh();
      links.tick(now);
      persistence.tick();
      watches.tick(now);
      if (core.state().isUninitialised()) {
        problems.checkOwnList(now);
      }
      refreshRole();
      if (publisher.published() instanceof LeaderFacade leading) {
        leading.tick(now);
      }
      recorder.tick(System.nanoTime());
      if (healthLog.isDue(now, ticker.isIdle())) {
        healthLog.update(health.of(publisher.published(), now).problems(), now);
      }
      export.poll(now);
      ticking = false;
      ticker.scheduleNext(now, idleNanos(now));
      tickedVersion = core.state().lastVersion();
    } catch (Throwable bug) {
      core.failStop().fail(bug);
    }
  }

  private long idleNanos(long nowNanos) {
    if (core.state().lastVersion() != tickedVersion || watches.size() > 0) {
      return 0;
    }
    // Followers that lose their leader together must not start their elections in step.
    long earlyNanos =
        core.role().isLeader() ? 0 : ThreadLocalRandom.current().nextLong(Ticker.INTERVAL_NANOS);
    return core.idleNanos(nowNanos) - earlyNanos;
  }

  /**
   * Whether this node leads, or is in contact with a leader that has no learner. Runs on the loop.
   */
  public boolean isSettled() {
    Membership members = core.state().membership();
    boolean hasLearner = members != null && members.config().learner() != JointConfig.NO_NODE;
    return core.role().isLeader() || (core.hasLiveLeader(System.nanoTime()) && !hasLearner);
  }

  /**
   * The URL that this node's data belongs to, if the node neither serves nor is in contact with a
   * leader; else null. Runs on the loop.
   */
  public @Nullable String unreachedUrl() {
    Membership members = core.state().membership();
    return members != null && core.isLeaderlessWithData(System.nanoTime()) && !members.isRemoved()
        ? members.urls().get(members.self())
        : null;
  }

  private void onNewLeader(LeaderInfo leaderInfo) {
    knownMembers.rememberLeader(leaderInfo);
    LOG.info("following {} of epoch {}", leaderInfo.id(), core.state().votedFor().epoch());
  }

  /**
   * A lone write that has just left for its first follower waits for a reply anyway. That reply, or
   * any other step of the core, ends the deferral.
   */
  private void onWriteSent() {
    if (core.role() instanceof LeaderRole leading
        && leading.handle().writes().unconfirmed() == 1
        && leading.handle().writes().everyWriteNeedsAFollower()) {
      persistedReports.defer();
    }
    persistence.submit();
  }

  /** Reports that the log is persisted through this position. Runs on the log's thread. */
  public void persisted(long position) {
    persistedReports.report(position);
  }

  private void onPersisted(long position) {
    core.onPersisted(position, System.nanoTime());
    if (publisher.published() instanceof LeaderFacade leading) {
      leading.refresh(System.nanoTime());
    }
  }

  /**
   * Transfers the leadership to a follower that has caught up, if automatic failover is on.
   * Completes when another node leads, or when none can become the leader now.
   */
  public CompletionStage<Void> transferLeadership() {
    CompletableFuture<Void> result = new CompletableFuture<>();
    loop.execute(
        () -> core.operator().handOverBeforeStop(() -> result.complete(null), System.nanoTime()));
    return result;
  }

  /** Stops the node and completes every pending request with an unknown outcome, then completes. */
  public CompletionStage<Void> stop() {
    return CompletableFuture.runAsync(
        () -> {
          if (publisher.published() instanceof LeaderFacade leading) {
            leading.stopServing(ServingState.Basic.STOPPING);
          }
          core.stop();
          watches.stop();
          refreshRole();
          export.stop(System.nanoTime());
          ticker.stop();
        },
        loop);
  }

  /** Called after the core has handled another node's request. */
  private void afterPeerRequest() {
    if (publisher.published() instanceof FollowerFacade following) {
      following.refreshCaughtUp();
    }
    export.poll(System.nanoTime());
    if (ticker.isIdle()) {
      tick();
    }
  }

  /**
   * The latest conflict between this node and its peers; null if none is known. Runs on the loop.
   */
  @Nullable String peerProblem() {
    String problem = problems.latest(System.nanoTime());
    return problem != null
        ? problem
        : links.current().stream()
            .map(FollowerLink::conflict)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  /** The cluster's ID; null until it is binding. Any thread may call. */
  public @Nullable String clusterId() {
    ClusterIdentity cluster = core.state().clusterIdentity().get();
    return cluster.isBinding() ? cluster.hex() : null;
  }

  long writeTimeoutNanos() {
    return writeTimeoutNanos;
  }

  NodeStatus.ElectionStatus electionStatus(
      @Nullable Long readLeaseLeftNanos,
      @Nullable Boolean serving,
      @Nullable Integer spareNodes,
      @Nullable FaultTolerance tolerance) {
    NodeState state = core.state();
    var slots = state.store().clientSlots();
    return new NodeStatus.ElectionStatus(
        state.epochState().unclean(),
        state.votedFor().epoch(),
        core.quorums(),
        nodeSettings.readLeaseNanos(),
        readLeaseLeftNanos,
        serving,
        failover.isAutomatic(),
        spareNodes,
        tolerance,
        core.role() instanceof CandidateRole candidate ? candidate.handle().preVoteStatus() : null,
        clusterId(),
        slots.limit() > 0,
        serving != null && isDurable()
            ? state
                .epochState()
                .unbrokenLineage(state.lastVersion(), state.clusterIdentity().get().firstEpoch())
            : List.of());
  }

  <T> CompletionStage<T> onLoop(Supplier<T> read) {
    return CompletableFuture.supplyAsync(read, loop);
  }

  /**
   * Polls a joining node. Completes empty once the node has responded, or with the reason why it
   * cannot join. Runs on the loop.
   */
  CompletionStage<Optional<String>> probeJoiningNode(
      HttpUrl joiningUrl, @Nullable String replacedUrl, long deadlineNanos) {
    Probe probe =
        new Probe(new SharedSettings(nodeSettings.initialMinimum(), nodeSettings.readLeaseNanos()));
    return links.probeJoiningNode(joiningUrl, replacedUrl, probe, deadlineNanos);
  }

  Store store() {
    return core.store();
  }

  Node core() {
    return core;
  }

  EventLoop loop() {
    return loop;
  }

  Links links() {
    return links;
  }

  Identity identity() {
    return identity;
  }

  Persistence persistence() {
    return persistence;
  }

  PeerRequestDispatcher requests() {
    return requests;
  }

  Watches watches() {
    return watches;
  }

  DiskHealth diskHealth() {
    return diskHealth;
  }

  Health health() {
    return health;
  }

  KnownMembers knownMembers() {
    return knownMembers;
  }

  HistoryRecorder recorder() {
    return recorder;
  }

  Digests digests() {
    return digests;
  }

  LocalReplica localReplica() {
    return localReplica;
  }
}
