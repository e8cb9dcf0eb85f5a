package io.quorate.replication;

import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Key;
import io.quorate.core.data.Plural;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.VersionWaitOutcome;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.membership.ClusterChangeOutcome;
import io.quorate.core.membership.QuorumChange;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.role.WaitingWrite;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ReadLease;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Presence;
import io.quorate.core.store.Store;
import io.quorate.replication.api.Background;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.Convergence;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Settings;
import io.quorate.replication.api.WriteReport;
import io.quorate.replication.convergence.ComparedNodes;
import io.quorate.replication.convergence.ConvergenceCheck;
import io.quorate.replication.convergence.ConvergenceWait;
import io.quorate.replication.link.FollowerLink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** How often a read tries again while the delete of an expired value is pending or refused. */
  private static final long EXPIRY_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NodeDriver driver;
  private final EventLoop loop;
  private final Leader leader;

  /** Links to this leader's followers. Closed once the leadership has ended. */
  private final List<FollowerLink> links;

  private final LeaderReports reports;
  private final MembershipRequests membershipRequests;
  private final ConfirmedReads reads;
  private final WriteSamples samples;
  private final ArrivalsCollector arrivals;
  private final Background comparisons = new Background("convergence");

  private volatile Settings settings;
  private volatile List<String> followerIds;

  /** How many followers are connected. */
  private volatile int connected;

  private volatile int connectedZones = 1;
  private volatile int possibleZones;

  private volatile ServingState servingState = ServingState.Basic.STARTING;

  private volatile int fixedMinimum;
  private volatile boolean automaticQuorum;

  /**
   * Represents one leadership.
   *
   * @param leader the core's leader while this object is published
   */
  LeaderFacade(NodeDriver driver, Leader leader, Settings settings) {
    this.driver = driver;
    this.loop = driver.loop();
    this.leader = leader;
    this.settings = settings;
    this.links = driver.links().current().subList(0, leader.followers().sizeWithLearner());
    this.followerIds = links.stream().map(FollowerLink::nodeId).toList();
    this.reports = new LeaderReports(driver, leader, links);
    this.membershipRequests = new MembershipRequests(driver, leader, reports);
    this.reads =
        new ConfirmedReads(
            loop, System::nanoTime, System::currentTimeMillis, leader.settings().leaseNanos());
    this.fixedMinimum = leader.minimum().fixed();
    this.possibleZones = leader.zones().possible();
    this.samples = new WriteSamples(leader, links.size());
    this.arrivals = new ArrivalsCollector(loop, leader, links);
    for (int follower = 0; follower < links.size(); follower++) {
      int index = follower;
      links.get(follower).setResponseListener(nowNanos -> samples.onResponse(index, nowNanos));
    }
  }

  /**
   * The settings for this node's next leadership after a membership change. Keeps the write timeout
   * and the per-follower delays, which are not replicated.
   */
  Settings settingsForNextEpoch(Settings next, List<FollowerLink> nextLinks) {
    List<HttpUrl> urls = nextLinks.stream().map(FollowerLink::url).toList();
    Map<Integer, Settings.Delay> delays = new HashMap<>();
    settings
        .delayOverrides()
        .forEach((follower, delay) -> delays.put(urls.indexOf(links.get(follower).url()), delay));
    delays.remove(-1); // the delay of a removed node
    return new Settings(
        next.writeQuorum(),
        next.minDelayNanos(),
        next.maxDelayNanos(),
        settings.writeTimeoutNanos(),
        delays,
        next.zones());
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
    reads.setLease(ReadLease.NONE);
  }

  /** Updates the fields that other threads read. Runs on the loop. */
  void refresh(long nowNanos) {
    if (settings.writeQuorum() != leader.minimum().defaultQuorum()) {
      settings = settings.withWriteQuorum(leader.minimum().defaultQuorum());
      driver.links().change(settings);
    }
    fixedMinimum = leader.minimum().fixed();
    automaticQuorum = driver.core().state().policy().automaticDefault();
    connected = leader.followers().connected(nowNanos);
    connectedZones = leader.followers().connectedZones(nowNanos);
    possibleZones = leader.zones().possible();
    reads.setClock(driver.core().clockOriginNanos());
    reads.setLease(leader.readLease());
    servingState = leader.servingState();
  }

  /** Call this on the loop, every few to tens of milliseconds. */
  void tick(long nowNanos) {
    refreshFollowerIds();
    reports.sampleVersions(nowNanos);
    samples.tick(nowNanos);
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
      loop.execute(() -> put(request, System.nanoTime()));
    }
  }

  @Override
  public void enqueue(WaitingWrite write) {
    step(() -> driver.core().enqueue(write, System.nanoTime()));
  }

  @Override
  public void withdraw(WaitingWrite write, boolean abandoned) {
    try {
      step(() -> driver.core().withdraw(write, abandoned, System.nanoTime()));
    } catch (RejectedExecutionException stopped) {
      // Connections may close after the core's loop has ended, and the queue with it.
    }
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
      driver.core().propose(request, nowNanos);
      return;
    }
    long before = leader.lastVersion();
    driver.core().propose(request, nowNanos);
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
  public CompletionStage<ClusterChangeOutcome> changeQuorums(
      QuorumChange change, long timeoutNanos) {
    CompletableFuture<ClusterChangeOutcome> result = new CompletableFuture<>();
    loop.execute(
        () -> {
          long now = System.nanoTime();
          driver
              .core()
              .changeQuorums(
                  change,
                  now + timeoutNanos,
                  outcome -> {
                    driver.refreshRole();
                    result.complete(outcome);
                  },
                  now);
          driver.refreshRole();
        });
    return result;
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
    ServingState state = servingState;
    return !state.isServing() || reads.holdsLease() ? state : ServingState.Basic.LEASE_EXPIRED;
  }

  @Override
  public CompletionStage<Boolean> awaitLease(long deadlineNanos) {
    return reads.awaitLease(deadlineNanos);
  }

  @Override
  public long clusterMillis() {
    return reads.clusterMillis();
  }

  @Override
  public CompletionStage<?> deleteExpired(List<Key> keys, long deadlineNanos) {
    CompletableFuture<@Nullable Void> retry = new CompletableFuture<>();
    loop.execute(() -> deleteExpired(keys, deadlineNanos, () -> retry.complete(null)));
    return retry;
  }

  private void deleteExpired(List<Key> keys, long deadlineNanos, Runnable retry) {
    if (!leader.isServing()) {
      retry.run();
      return;
    }
    Node core = driver.core();
    long now = System.nanoTime();
    leader.readClocks(now);
    refresh(now);
    Revision awaited = Revision.NONE;
    boolean undecided = false;
    for (Key key : keys) {
      if (!undecided || leader.mayDeleteAhead()) {
        core.deleteIfExpired(key, now);
      }
      Entry newest = store().newest(key);
      if (newest != null
          && Presence.of(store(), key, store().confirmed(key), core.clusterMillis(now))
              == Presence.UNDECIDED) {
        undecided = true;
        if (!leader.hasConfirmed(newest.revision()) && newest.revision().compareTo(awaited) > 0) {
          awaited = newest.revision();
        }
      }
    }
    long waitNanos = undecided ? Math.min(deadlineNanos - now, EXPIRY_RETRY_NANOS) : 0;
    loop.schedule(retry, waitNanos, TimeUnit.NANOSECONDS);
    if (!awaited.equals(Revision.NONE)) {
      core.awaitVersion(
          awaited,
          now + waitNanos,
          outcome -> {
            if (outcome == VersionWaitOutcome.REACHED) {
              retry.run();
            }
          },
          now);
    }
  }

  /** The node is ready only when it serves and could confirm a write with the default quorum. */
  @Override
  public Optional<String> notReadyReason() {
    String diskProblem = driver.persistence().problem();
    if (diskProblem != null) {
      return Optional.of(diskProblem);
    }
    ServingState state = servingState;
    if (!state.isServing()) {
      return Optional.of(state.describe());
    }
    int zones = settings.zones().writeZones();
    int zonesNow = connectedZones;
    if (zonesNow < zones) {
      return Optional.of(
          "writes need " + zones + " zones, and the connected nodes are in " + zonesNow);
    }
    int quorum = settings.writeQuorum();
    int connectedNow = connected;
    return connectedNow >= quorum
        ? Optional.empty()
        : Optional.of(
            "the write quorum is "
                + quorum
                + ", and "
                + Plural.of(connectedNow, "follower is", "followers are")
                + " connected");
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public CompletionStage<Change> change(
      Settings from, Settings to, boolean inherited, long timeoutNanos) {
    CompletableFuture<Change> result = new CompletableFuture<>();
    loop.execute(
        () -> {
          if (!isCurrent()) {
            result.complete(Change.NOT_LEADING);
          } else if (!settings.equals(from)) {
            result.complete(Change.CONFLICT);
          } else if (to.zones().addsTo(from.zones()) && leader.zones().withoutSupport() != null) {
            result.complete(Change.ZONES_UNSUPPORTED);
          } else {
            settings = to;
            driver.links().change(to);
            if (inherited) {
              commit(to, timeoutNanos, result);
            } else {
              result.complete(Change.APPLIED);
            }
          }
        });
    return result;
  }

  private void commit(Settings to, long timeoutNanos, CompletableFuture<Change> result) {
    long now = System.nanoTime();
    driver
        .core()
        .changeSettings(
            new ClusterSettings(
                to.writeQuorum(), to.minDelayNanos(), to.maxDelayNanos(), to.zones()),
            now + timeoutNanos,
            committed -> result.complete(committed ? Change.APPLIED : Change.UNCOMMITTED),
            now);
  }

  /** Whether this leadership is still the current one. Runs on the loop. */
  private boolean isCurrent() {
    return driver.core().role() instanceof LeaderRole leading && leading.leader() == leader;
  }

  @Override
  public CompletionStage<Optional<WriteReport>> find(Revision revision) {
    return driver.onLoop(() -> Optional.ofNullable(leader.findWrite(revision)).map(reports::write));
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return driver.onLoop(() -> reports.status(settings, System.nanoTime()));
  }

  @Override
  public CompletionStage<Measures> measures() {
    return driver.onLoop(() -> reports.measures(settings, System.nanoTime()));
  }

  @Override
  public CompletionStage<Convergence> convergence(long timeoutNanos) {
    long deadline = System.nanoTime() + timeoutNanos;
    Supplier<ConvergenceCheck.ClusterState> clusterState =
        () -> reports.clusterState(isCurrent(), System.nanoTime());
    ConvergenceCheck check =
        new ConvergenceCheck(new ComparedNodes(loop, leader, links, clusterState, deadline));
    return new ConvergenceWait(loop, clusterState, () -> comparisons.call(check::compare), deadline)
        .start();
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
    loop.execute(() -> switchOver(to, timeoutNanos, result));
    return result;
  }

  private void switchOver(
      String to, long timeoutNanos, CompletableFuture<ClusterChangeResult> result) {
    if (!isCurrent()) {
      // A later leadership may number its followers differently.
      result.complete(new ClusterChangeResult.Refused(ServingState.Basic.STEPPED_DOWN.describe()));
      return;
    }
    int follower = reports.isAmbiguous(to) ? -1 : reports.followerOf(to);
    if (follower < 0) {
      result.complete(new ClusterChangeResult.UnknownTarget(reports.unknownFollowerMessage(to)));
      return;
    }
    String id = links.get(follower).nodeId();
    long now = System.nanoTime();
    driver
        .core()
        .switchOver(
            follower,
            now + timeoutNanos,
            outcome -> {
              driver.refreshRole();
              result.complete(toResult(outcome, follower, id));
            },
            now);
  }

  private ClusterChangeResult toResult(ClusterChangeOutcome outcome, int follower, String id) {
    return switch (outcome.kind()) {
      case DONE ->
          new ClusterChangeResult.Transferred(
              driver.identity().id(), id, outcome.epoch(), outcome.pausedNanos());
      case REFUSED ->
          new ClusterChangeResult.Refused(
              id + ": " + outcome.reason() + describeFollower(follower));
      case UNKNOWN ->
          new ClusterChangeResult.TimedOut(
              id + ": " + outcome.reason() + describeFollower(follower));
    };
  }

  /** A message suffix that describes a follower; empty once the leadership has ended. */
  private String describeFollower(int follower) {
    return isCurrent() ? "; it " + reports.describeFollower(follower, System.nanoTime()) : "";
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
    return settings.writeTimeoutNanos();
  }
}
