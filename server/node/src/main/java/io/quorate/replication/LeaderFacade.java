package io.quorate.replication;

import io.netty.channel.EventLoop;
import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Settings;
import io.quorate.core.data.Key;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.Revision;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.KeyWaiters;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ReadLease;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.core.view.WriteReadiness;
import io.quorate.memory.MemoryAccount;
import io.quorate.peer.convergence.ComparedCluster;
import io.quorate.peer.convergence.Comparisons;
import io.quorate.peer.convergence.Convergence;
import io.quorate.peer.link.FollowerLink;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.HealthProblem.Kind;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.WriteReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The role that is published to the HTTP layer while this node is the leader. Passes writes to the
 * core's loop.
 */
final class LeaderFacade implements LeaderReplica, PublishedRole {

  private static final long RENEWAL_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final NodeDriver driver;
  private final EventLoop loop;
  private final LeaderHandle leader;
  private final MemoryAccount handoffs;

  /** Links to this leader's followers. Closed once the leadership has ended. */
  private final List<FollowerLink> links;

  private final LeaderReports reports;
  private final MembershipRequests membershipRequests;
  private final SwitchoverRequests switchovers;
  private final SettingsRequests settings;
  private final PublishedReadLease readLease =
      new PublishedReadLease(System::nanoTime, System::currentTimeMillis);
  private final WaitingReads waitingReads;
  private final WriteSamples samples;
  private final ArrivalsCollector arrivals;
  private final Comparisons comparisons;

  private volatile List<String> followerIds;

  private volatile WriteReadiness writeReadiness;
  private volatile int possibleZones;

  private volatile ServingState servingState = ServingState.Basic.STARTING;

  /** Written before {@link #servingState}, so that no read passes as a leader begins to serve. */
  private volatile boolean fenced;

  private volatile int fixedMinimum;
  private volatile boolean automaticQuorum;

  /**
   * Represents one leadership.
   *
   * @param leader the core's leader while this object is published
   */
  LeaderFacade(NodeDriver driver, LeaderHandle leader, Settings initial) {
    this.driver = driver;
    this.loop = driver.loop();
    this.leader = leader;
    this.handoffs = driver.handoffs();

    this.links = driver.links().current().subList(0, leader.followers().sizeWithLearner());
    this.followerIds = links.stream().map(FollowerLink::nodeId).toList();
    this.reports = new LeaderReports(driver, leader, links);
    this.membershipRequests = new MembershipRequests(driver, leader, reports);
    this.switchovers = new SwitchoverRequests(driver, leader, links, reports);
    this.settings = new SettingsRequests(driver, leader, links, initial);
    this.waitingReads = new WaitingReads(driver, leader, readLease);
    this.writeReadiness = leader.writeReadiness(System.nanoTime());
    this.fixedMinimum = leader.minimum().fixed();
    this.possibleZones = leader.zones().possible();
    this.samples = new WriteSamples(leader, links.size());
    this.arrivals = new ArrivalsCollector(loop, leader, links);
    this.comparisons =
        new Comparisons(
            new ComparedCluster(
                loop, driver.core(), driver.identity().id(), leader, links, driver.localReplica()),
            driver.comparisonBytes());
    for (int follower = 0; follower < links.size(); follower++) {
      int index = follower;
      links.get(follower).setResponseListener(nowNanos -> samples.onResponse(index, nowNanos));
    }
  }

  /**
   * Refuses all reads of this leadership from now on. Call this on the loop, before the store stops
   * returning confirmed values and before any other node learns that the leadership is over.
   *
   * <p>Other threads read the store first and {@link #servingState} second, both volatile. A thread
   * that read the store after this call, or after another leader confirmed something newer,
   * therefore sees the final state. A thread that does not see it read the store while this node
   * led.
   */
  void stopServing(ServingState last) {
    servingState = last;
    readLease.set(ReadLease.NONE);
  }

  /** Updates the fields that other threads read. Runs on the loop. */
  void refresh(long nowNanos) {
    settings.refresh();
    fixedMinimum = leader.minimum().fixed();
    automaticQuorum = driver.core().state().policy().automaticDefault();
    writeReadiness = leader.writeReadiness(nowNanos);
    possibleZones = leader.zones().possible();
    readLease.setClock(driver.core().clockOriginNanos());
    readLease.set(leader.contact().readLease());
    fenced = driver.core().isFenced();
    servingState = leader.servingState();
  }

  /** Call this on the loop, every few to tens of milliseconds. */
  void tick(long nowNanos) {
    refreshFollowerIds();
    reports.sampleVersions(nowNanos);
    samples.tick(nowNanos);
    comparisons.tick(nowNanos);
  }

  /** A follower's id is known once the follower has responded. */
  private void refreshFollowerIds() {
    List<String> known = followerIds;
    for (int follower = 0; follower < links.size(); follower++) {
      if (!links.get(follower).nodeId().equals(known.get(follower))) {
        followerIds = links.stream().map(FollowerLink::nodeId).toList();
        return;
      }
    }
  }

  @Override
  public List<String> followerIds() {
    return followerIds;
  }

  @Override
  public <T> CompletionStage<T> readState(Function<NodeState, T> read) {
    return driver.onLoop(() -> read.apply(driver.core().state()));
  }

  @Override
  public void write(WriteRequest request) {
    if (loop.inEventLoop() && !driver.core().failStop().isInStep()) {
      put(request, System.nanoTime());
    } else {
      long bytes = request.heapBytes(store());
      handoffs.add(bytes);
      loop.execute(
          () -> {
            handoffs.release(bytes);
            put(request, System.nanoTime());
          });
    }
  }

  @Override
  public void enqueue(WaitingWrite write) {
    long bytes = write.requestBytes(store());
    handoffs.add(bytes);
    step(
        () -> {
          handoffs.release(bytes);
          driver.core().clients().enqueue(write, System.nanoTime());
        });
  }

  @Override
  public void withdraw(WaitingWrite write, boolean abandoned) {
    try {
      step(() -> driver.core().clients().withdraw(write, abandoned, System.nanoTime()));
    } catch (RejectedExecutionException stopped) {
      // Connections may close after the core's loop has ended, and the queue with it.
    }
  }

  @Override
  public KeyWaiters waiters(Key key, int limit) {
    assert loop.inEventLoop();
    return driver.core().clients().waiters(key, limit);
  }

  @Override
  public void observeWrites(WriteObserver observer) {
    assert loop.inEventLoop();
    leader.writes().setObserver(observer);
  }

  /** Keeps the same order as {@link #write}, which spells this out to save an allocation. */
  private void step(Runnable call) {
    if (loop.inEventLoop() && !driver.core().failStop().isInStep()) {
      call.run();
    } else {
      loop.execute(call);
    }
  }

  private void put(WriteRequest request, long nowNanos) {
    if (!samples.shouldSample(nowNanos)) {
      driver.core().clients().propose(request, nowNanos);
      return;
    }
    long before = leader.lastVersion();
    driver.core().clients().propose(request, nowNanos);
    long version = leader.lastVersion();
    if (version > before) {
      samples.onAppended(
          new Revision(leader.leadership().epoch(), version),
          request.writeQuorum(),
          request.zones(),
          nowNanos);
    }
  }

  @Override
  public CompletionStage<Samples> samples(long after) {
    return driver.onLoop(() -> samples.since(after, System.nanoTime()));
  }

  @Override
  public NodeServices node() {
    return driver.services();
  }

  @Override
  public Store store() {
    return leader.store();
  }

  @Override
  public int followers() {
    return leader.followers().size();
  }

  @Override
  public int fixedMinimum() {
    return fixedMinimum;
  }

  @Override
  public int possibleZones() {
    return possibleZones;
  }

  @Override
  public boolean hasAutomaticQuorum() {
    return automaticQuorum;
  }

  @Override
  public ServingState servingState() {
    return servingState;
  }

  @Override
  public boolean isBetweenLeaders() {
    return !servingState.isServing() && driver.services().leaderSearch().expectsLeader();
  }

  @Override
  public ServingState confirmedReadState() {
    ServingState state = readLeaseState();
    return state.isServing() && fenced ? ServingState.Basic.DIVERGED : state;
  }

  /** As {@link #servingState}, but the read lease must hold, too. */
  ServingState readLeaseState() {
    ServingState state = servingState;
    return !state.isServing() || readLease.holds() ? state : ServingState.Basic.READ_LEASE_EXPIRED;
  }

  @Override
  public CompletionStage<Boolean> awaitReadLease(long deadlineNanos, long requestBytes) {
    return waitingReads.awaitReadLease(deadlineNanos, requestBytes);
  }

  @Override
  public CompletionStage<?> deleteExpired(List<Key> keys, long deadlineNanos) {
    return waitingReads.deleteExpired(keys, deadlineNanos);
  }

  @Override
  public long clusterMillis() {
    return readLease.clusterMillis();
  }

  /** The node is ready only when it serves and could confirm a default write soon. */
  @Override
  public List<HealthProblem> readinessProblems() {
    String diskProblem = driver.persistence().problem();
    if (diskProblem != null) {
      return List.of(Kind.FILES_DELETED.because(diskProblem));
    }
    ServingState state = readLeaseState();
    boolean leaseExpired = state == ServingState.Basic.READ_LEASE_EXPIRED;
    if (!state.isServing() && !leaseExpired) {
      return List.of(Kind.NO_LEADER.because(state.describe()));
    }
    List<HealthProblem> problems = new ArrayList<>();
    if (driver.persistence().isOutOfSpace()) {
      problems.add(Persistence.DISK_FULL);
    }
    driver.diskHealth().problemForWrites(defaultTimeoutNanos()).ifPresent(problems::add);
    driver.health().divergence().ifPresent(problems::add);
    problems.addAll(Health.quorumProblems(writeReadiness));
    if (leaseExpired) {
      problems.add(Kind.LEASE_EXPIRED.because(state.describe()));
    }
    return problems;
  }

  Comparisons comparisons() {
    return comparisons;
  }

  LeaderReports reports() {
    return reports;
  }

  @Override
  public Settings settings() {
    return settings.current();
  }

  /** As {@link SettingsRequests#forNextEpoch}. */
  Settings settingsForNextEpoch(Settings next, List<FollowerLink> nextLinks) {
    return settings.forNextEpoch(next, nextLinks);
  }

  @Override
  public CompletionStage<Change> change(
      Settings from, Settings to, boolean inherited, long timeoutNanos) {
    return settings.change(from, to, inherited, timeoutNanos);
  }

  @Override
  public CompletionStage<ClusterChangeOutcome> changeQuorums(
      QuorumChange change, long timeoutNanos) {
    return settings.changeQuorums(change, timeoutNanos);
  }

  @Override
  public CompletionStage<Optional<WriteReport>> find(Revision revision) {
    return driver.onLoop(() -> Optional.ofNullable(leader.findWrite(revision)).map(reports::write));
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return report(() -> reports.status(this, System.nanoTime()));
  }

  @Override
  public CompletionStage<Measures> measures() {
    return report(() -> reports.measures(this, System.nanoTime()));
  }

  /**
   * A shortened read lease lapses in any pause of the process. The report waits briefly for the
   * renewal, so that such a pause does not look like an outage.
   */
  private <T> CompletionStage<T> report(Supplier<T> read) {
    if (readLeaseState() != ServingState.Basic.READ_LEASE_EXPIRED) {
      return driver.onLoop(read);
    }
    return driver
        .onLoop(() -> leader.contact().hasQuorumContact(System.nanoTime()))
        .thenCompose(
            inContact ->
                inContact
                    ? awaitReadLease(System.nanoTime() + RENEWAL_WAIT_NANOS, 0)
                    : CompletableFuture.completedFuture(false))
        .thenCompose(renewed -> driver.onLoop(read));
  }

  @Override
  public CompletionStage<Convergence> convergence(long timeoutNanos) {
    return comparisons.compare(timeoutNanos);
  }

  @Override
  public CompletionStage<Arrivals> arrivals() {
    return driver
        .onLoop(() -> arrivals.collect(System.nanoTime()))
        .thenCompose(Function.identity());
  }

  @Override
  public CompletionStage<ClusterChangeResult> switchOver(String to, long timeoutNanos) {
    CompletableFuture<ClusterChangeResult> result = new CompletableFuture<>();
    loop.execute(() -> switchovers.submit(to, timeoutNanos, result));
    return result;
  }

  @Override
  public CompletionStage<Members> members() {
    return driver.onLoop(() -> reports.members(System.nanoTime()));
  }

  @Override
  public CompletionStage<ClusterChangeResult> changeMembers(
      @Nullable HttpUrl add, @Nullable String remove, long timeoutNanos) {
    CompletableFuture<ClusterChangeResult> result = new CompletableFuture<>();
    loop.execute(() -> membershipRequests.submit(add, remove, timeoutNanos, result));
    return result;
  }

  @Override
  public long defaultTimeoutNanos() {
    return settings().writeTimeoutNanos();
  }
}
