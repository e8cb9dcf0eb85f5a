package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.quorate.access.Credentials;
import io.quorate.core.Node;
import io.quorate.core.PromotionOutcome;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Token;
import io.quorate.core.data.Votes;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Reached;
import io.quorate.core.store.Store;
import io.quorate.core.store.TestDoor;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.Failover;
import io.quorate.replication.api.Fatal;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.Identity;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Replica;
import io.quorate.replication.api.Settings;
import io.quorate.replication.api.SnapshotStream;
import io.quorate.replication.api.StoreDigest;
import io.quorate.replication.api.Transition;
import io.quorate.replication.api.WatchStart;
import io.quorate.replication.convergence.Digests;
import io.quorate.replication.format.LeaderCard;
import io.quorate.replication.link.FollowerLink;
import io.quorate.replication.link.Links;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's core, whatever its role: gives the core the time, the links and the disk, passes
 * other nodes' requests to the core's loop, and shows clients the current role.
 *
 * <pre>
 *  owned by the loop        core, links, pools, injected delays
 *  read by any thread       the store; what each role shows (volatile, written by the loop)
 *  on threads of their own  the log, digests, comparisons, snapshots, name look-ups
 * </pre>
 */
public final class LiveNode implements NodeServices {

  private static final Logger LOG = LoggerFactory.getLogger(LiveNode.class);

  private static final long TICK_MILLIS = 20;

  private final Identity identity;
  private final EventLoop loop;
  private final Persistence persistence;
  private final Node.Settings terms;
  private final Failover failover;
  private final Links links;
  private final Node core;
  private final Requests requests;
  private final Consumer<Replica> serving;
  private final long writeTimeoutNanos;

  /** The leadership that ended only for the nodes to change; null once the next has begun. */
  private @Nullable LeaderNode leadsOnFrom;

  private final Digests digests;
  private final StateExport export;
  private final Watches watches;
  private final RoleLog log = new RoleLog();
  private final PeerProblems problems;
  private final LeaderKnowledge leaderKnowledge;

  /** The epoch that this node has entered; 0 before the first. Any thread may read it. */
  private volatile long epoch;

  private volatile boolean lastResort;

  private @Nullable Future<?> ticking;
  private @Nullable LeaderNode leader;
  private @Nullable FollowerNode follower;

  /**
   * Does nothing before {@link #start}.
   *
   * @param loop owns the core
   * @param state the node's stored state, or an uninitialised one
   * @param credentials shown to other nodes
   * @param failover the same as in {@code terms}
   * @param settings used if the node is configured to lead, and for links before it leads
   * @param seed for the injected delays
   * @param serving receives the role to show to clients, at the start and at every change
   */
  public LiveNode(
      Identity identity,
      EventLoop loop,
      Class<? extends Channel> channelType,
      Node.Settings terms,
      Credentials credentials,
      Failover failover,
      NodeState state,
      Persistence persistence,
      Settings settings,
      int linkConnections,
      long seed,
      Consumer<Replica> serving) {
    this.identity = identity;
    this.loop = loop;
    this.persistence = persistence;
    this.terms = terms;
    this.failover = failover;
    this.serving = serving;
    this.writeTimeoutNanos = settings.writeTimeoutNanos();
    this.links =
        new Links(
            loop,
            channelType,
            identity,
            credentials,
            failover,
            linkConnections,
            terms.limits().linkTimeoutNanos(),
            settings,
            seed);
    this.leaderKnowledge = new LeaderKnowledge(loop, identity);
    this.core = new Node(terms, state, links, this::showRole, System.nanoTime());
    this.digests = new Digests(loop, core);
    this.export = new StateExport(loop, core, terms.minWriteQuorum());
    this.watches = new Watches(loop, core);
    this.problems = new PeerProblems(identity);
    this.requests =
        new Requests(
            loop, core, identity, digests, this::noteFollowing, this::heard, failover, problems);
    links.serve(core);
  }

  /** Starts as leader, candidate or follower. Completes once clients are shown the role. */
  public CompletionStage<Void> start() {
    return CompletableFuture.runAsync(
        () -> {
          core.start(System.nanoTime());
          if (leader == null) {
            showRole();
          }
          ticking = loop.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        },
        loop);
  }

  /** The core has started or stopped being leader or candidate. */
  private void showRole() {
    assert loop.inEventLoop();
    Leader leading = core.leader();
    LeaderNode before = leader;
    if (before != null && (leading == null || !before.shows(leading))) {
      before.end("this node no longer leads");
      leadsOnFrom = core.leadsOn() ? before : null;
    }
    if (leading == null) {
      leader = null;
      if (follower == null) {
        showFollower();
      }
    } else if (leader == null || !leader.shows(leading)) {
      follower = null;
      Settings settings = settings(core.state().membership());
      if (leadsOnFrom != null) {
        settings = leadsOnFrom.passOn(settings, links.present().subList(0, leading.known()));
        leadsOnFrom = null;
      }
      links.change(settings);
      if (terms.durable() && core.state().epochState().ancestors().isEmpty()) {
        failover.learnFirst(true); // the first leadership of a new cluster
      }
      LeaderNode shown = new LeaderNode(this, leading, settings);
      leader = shown;
      serving.accept(shown);
    }
    note();
  }

  private void showFollower() {
    FollowerNode shown = new FollowerNode(this);
    follower = shown;
    serving.accept(shown);
  }

  /** Once nodes have left, a majority of the followers may be less than the least write quorum. */
  private Settings settings(@Nullable Membership members) {
    return members == null
        ? new Settings(0, 0, 0, writeTimeoutNanos)
        : new Settings(
            members.writeQuorum() == 0 ? 0 : Math.max(members.writeQuorum(), minWriteQuorum()),
            members.minDelayNanos(),
            members.maxDelayNanos(),
            writeTimeoutNanos);
  }

  private void tick() {
    try {
      long now = System.nanoTime();
      core.tick(now);
      links.expire(now);
      persistence.tick(core.state());
      watches.tick(now);
      if (core.state().isUninitialised()) {
        problems.checkOwnList(now);
      }
      note();
      LeaderNode leading = leader;
      if (leading != null) {
        leading.tick(now);
      }
      export.look(now);
    } catch (Throwable bug) {
      // A periodic task that throws never runs again, and then no deadline would ever expire.
      Fatal.check(bug);
      LOG.error("the node's tick failed", bug);
    }
  }

  /**
   * Updates what other threads read of the core, and logs what the operator must know. Runs on the
   * loop, before anyone is told of a change of leaders.
   */
  void note() {
    long now = System.nanoTime();
    LeaderNode leading = leader;
    if (leading != null) {
      leading.note(now);
    }
    leaderKnowledge.note(core, now);
    if (follower != null && follower.leadsOn() && !core.leadsOn()) {
      leadsOnFrom = null; // another node was elected
      showFollower();
    }
    FollowerNode following = follower;
    if (following != null) {
      following.note();
    }
    epoch = core.state().epochState().leadership().epoch();
    lastResort = core.isLastResort(now);
    log.note(core, clusterId(), now);
  }

  /** Whether it leads, or hears a leader that has no learner. Runs on the loop. */
  public boolean isSettled() {
    Membership members = core.state().membership();
    boolean anyLearns = members != null && members.votes().learner() != Votes.NOBODY;
    return core.leader() != null || (core.hearsLeader(System.nanoTime()) && !anyLearns);
  }

  /**
   * The URL that this node's data belongs to, if it neither serves nor hears a leader. Runs on the
   * loop.
   */
  public @Nullable String unreachedUrl() {
    Membership members = core.state().membership();
    return members != null && core.isLastResort(System.nanoTime()) && !members.isRemoved()
        ? members.urls().get(members.self())
        : null;
  }

  private void noteFollowing(LeaderCard card) {
    LOG.info("following {} of epoch {}", card.id(), core.state().granted().epoch());
  }

  /** The log is persisted through this position. Any thread may call. */
  public void persisted(long position) {
    loop.execute(
        () -> {
          core.onPersisted(position, System.nanoTime());
          LeaderNode leading = leader;
          if (leading != null) {
            leading.note(System.nanoTime());
          }
        });
  }

  /**
   * Hands the leadership to a follower that has caught up, if nodes elect their leaders. Completes
   * when another node leads, or when none can take over now.
   */
  public CompletionStage<Void> handOver() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    loop.execute(
        () -> {
          long now = System.nanoTime();
          Leader leading = core.leader();
          int heir = leading == null || !core.isAutomatic() ? Votes.NOBODY : leading.heir(now);
          if (heir == Votes.NOBODY) {
            ended.complete(null);
          } else {
            long deadline = now + terms.limits().linkTimeoutNanos();
            core.switchOver(heir, deadline, outcome -> ended.complete(null), now);
          }
        });
    return ended;
  }

  /** Stops the node and tells every waiting client that its outcome is unknown, then completes. */
  public CompletionStage<Void> stop() {
    return CompletableFuture.runAsync(
        () -> {
          LeaderNode leading = leader;
          if (leading != null) {
            leading.end("this node is stopping");
          }
          core.stop();
          watches.stop();
          note();
          export.stop(System.nanoTime());
          if (ticking != null) {
            ticking.cancel(false);
          }
        },
        loop);
  }

  /** The core has handled another node's request. */
  private void heard() {
    FollowerNode following = follower;
    if (following != null) {
      following.noteCaughtUp();
    }
    export.look(System.nanoTime());
  }

  @Override
  public CompletionStage<ReplicationAnswer> onReplication(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body) {
    return requests.answer(path, formats, cluster, body);
  }

  /** Why this node does not fit with its peers; null if nothing is known. Runs on the loop. */
  @Nullable String peerProblem() {
    String problem = problems.latest(System.nanoTime());
    return problem != null
        ? problem
        : links.present().stream()
            .map(FollowerLink::conflict)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  /** The cluster's ID; null until it is binding. Any thread may call. */
  public @Nullable String clusterId() {
    ClusterIdentity cluster = core.state().cluster().get();
    return cluster.isBinding() ? cluster.hex() : null;
  }

  @Override
  public boolean isLastResort() {
    return lastResort;
  }

  @Override
  public CompletionStage<Void> cut(HttpUrl to, boolean nowCut) {
    return CompletableFuture.runAsync(() -> links.cut(to, nowCut), loop);
  }

  @Override
  public CompletionStage<Transition> promote(boolean force, long timeoutNanos) {
    CompletableFuture<Transition> ended = new CompletableFuture<>();
    loop.execute(
        () -> {
          long now = System.nanoTime();
          core.promote(
              force,
              now + timeoutNanos,
              outcome -> {
                note();
                ended.complete(transition(outcome));
              },
              now);
          note();
        });
    return ended;
  }

  private Transition transition(PromotionOutcome outcome) {
    return switch (outcome.kind()) {
      case DONE ->
          new Transition.Done(
              identity.id(),
              outcome.epochState().leadership().epoch(),
              outcome.epochState().base(),
              outcome.epochState().unclean());
      case REFUSED -> new Transition.Refused(outcome.reason(), outcome.grants(), outcome.needed());
      case TIMED_OUT -> new Transition.TimedOut(outcome.reason());
    };
  }

  @Override
  public CompletableFuture<Reached> awaitVersion(Token token, long timeoutNanos) {
    CompletableFuture<Reached> ended = new CompletableFuture<>();
    long deadline = System.nanoTime() + timeoutNanos;
    loop.execute(() -> awaitVersion(token, deadline, ended));
    return ended;
  }

  private void awaitVersion(Token token, long deadlineNanos, CompletableFuture<Reached> ended) {
    if (ended.isCancelled()) {
      return;
    }
    Runnable cancel = core.awaitVersion(token, deadlineNanos, ended::complete, System.nanoTime());
    ended.whenComplete(
        (reached, failure) -> {
          if (ended.isCancelled()) {
            loop.execute(cancel);
          }
        });
  }

  long writeTimeoutNanos() {
    return writeTimeoutNanos;
  }

  @Override
  public LeaderSearch leaderSearch() {
    return leaderKnowledge;
  }

  @Override
  public SnapshotStream snapshot() {
    return export.stream();
  }

  NodeStatus.Standing standing(
      @Nullable Long leaseLeftNanos, @Nullable Boolean served, @Nullable Integer spareNodes) {
    NodeState state = core.state();
    return new NodeStatus.Standing(
        state.epochState().unclean(),
        state.granted().epoch(),
        terms.minWriteQuorum(),
        terms.leaseNanos(),
        leaseLeftNanos,
        served,
        failover.isAutomatic(),
        spareNodes,
        clusterId());
  }

  @Override
  public CompletionStage<Boolean> alter(Key key, Alteration alteration) {
    return onLoop(
        () ->
            switch (alteration) {
              case BYTE -> TestDoor.flipByte(store(), key);
              case VERSION -> TestDoor.raiseVersion(store(), key);
            });
  }

  @Override
  public <T> CompletionStage<T> still(Function<Store, T> read) {
    return onLoop(() -> read.apply(store()));
  }

  @Override
  public CompletionStage<StoreDigest> digest() {
    return digests.digest(identity.id());
  }

  @Override
  public CompletionStage<WatchStart> watch(
      @Nullable Token after, Key prefix, long heartbeatNanos, EventTexts texts) {
    return watches.begin(after, prefix, heartbeatNanos, texts);
  }

  <T> CompletionStage<T> onLoop(Supplier<T> read) {
    return CompletableFuture.supplyAsync(read, loop);
  }

  /** The epoch that this node has entered; 0 before the first. Any thread may call. */
  public long epoch() {
    return epoch;
  }

  int minWriteQuorum() {
    return terms.minWriteQuorum();
  }

  /** Why the node at this URL cannot come; empty once it has answered. Runs on the loop. */
  CompletionStage<Optional<String>> arrival(HttpUrl newcomer, long deadlineNanos) {
    Heartbeat asking = Heartbeat.asking(terms.minWriteQuorum(), terms.leaseNanos());
    return links.arrival(newcomer, asking, deadlineNanos);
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

  Requests requests() {
    return requests;
  }

  Watches watches() {
    return watches;
  }

  Digests digests() {
    return digests;
  }
}
