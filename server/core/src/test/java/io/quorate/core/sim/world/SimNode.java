package io.quorate.core.sim.world;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.Node;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.sim.checks.Ballot;
import io.quorate.core.sim.checks.LeadershipCheck;
import io.quorate.core.sim.checks.LimitCheck;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.checks.Vote;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ElectionCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A simulated machine that runs one process after another, each hosting the core. */
public final class SimNode implements Outbox {

  private static final int RECEIPT_CHECK_INTERVAL_TICKS = 16;

  /** That check reads the whole backlog, which holds megabytes in an overloaded cluster. */
  private static final int LIMIT_CHECK_INTERVAL_TICKS_UNDER_LOAD = 64;

  private static final List<String> URLS =
      IntStream.range(0, Long.SIZE).mapToObj(index -> "sim://n" + index).toList();

  public final int index;
  private final SimWorld world;
  final SplittableRandom random;
  private final double rate;
  private final long startOfClockNanos;
  public final SimWallClock wall;
  private final Mailbox mailbox = new Mailbox();
  private final @Nullable Uplink uplink;

  /**
   * Requests to this node that have no version yet or, with an idempotency key, no response; oldest
   * first.
   */
  public final List<ClientRequest> pendingRequests = new ArrayList<>();

  private List<SimLink> links = List.of();

  /** The node at the other end of each link. */
  private List<SimNode> peers = List.of();

  private @Nullable Node node;
  private @Nullable SimDisk disk;
  private @Nullable NodeMonitor monitor;

  /** By incarnation, oldest first. */
  private final Map<Long, NodeMonitor> monitors = new LinkedHashMap<>();

  private long incarnation;
  private int incarnations;
  private int boots;
  private int ticks;
  private boolean destroyed;

  /** When this machine was suspended, in simulated time; null while it is awake. */
  private @Nullable Long suspendedNanos;

  private long sleptNanos;

  /** Since when this leader has held its read lease, on its own clock; null if it holds none. */
  private @Nullable Long readLeaseSinceNanos;

  /** Since when this follower has had uninterrupted leader contact, on its own clock; or null. */
  private @Nullable Long leaderContactSinceNanos;

  /** Whether requests to this node arrive. Replies to its own requests arrive in any case. */
  public boolean acceptsConnections = true;

  /** Whether a leader has ever transferred its leadership to this node. */
  public boolean wasTransferTarget;

  /** How many votes this node has cast for other candidates. */
  int votesCast;

  /** When this node last sent a snapshot chunk, in simulated time. */
  public long chunkSentNanos;

  /** When this node last ran its timers, on its own clock. */
  public long tickedNanos;

  /** No tick runs before this time, unless a step comes first. */
  private long idleUntilNanos = Long.MIN_VALUE;

  /** How many switchovers and membership changes of the operator this process has yet to end. */
  public int clusterChanges;

  /** How many changes of the default or the minimum quorum the operator has sent to this node. */
  public int quorumChanges;

  /** Until when a switchover that this leader began by itself may last, on its own clock. */
  public long movesUntilNanos;

  /** When this node was last seen paused, in simulated time; null if it never was. */
  public @Nullable Long pausedNanos;

  SimNode(SimWorld world, int index) {
    this.world = world;
    this.index = index;
    this.random = world.randomFor("n" + index);
    double off = random.nextInt(3) == 0 ? 1 : random.nextDouble();
    this.rate = 1 + (random.nextBoolean() ? off : -off) * Plan.MAX_DRIFT;
    this.startOfClockNanos = random.nextLong(1_000_000 * Plan.MILLI);
    this.wall = new SimWallClock(world, world.randomFor("clock of " + this));
    this.uplink = world.load == null ? null : new Uplink(world.timeline, world.load.capacity());
    world.timeline.after(1 + random.nextLong(Plan.TICK_NANOS), this::tick);
  }

  /** The time on this node's monotonic clock, which drifts. */
  public long nowNanos() {
    long awakeNanos =
        (suspendedNanos == null ? world.timeline.nowNanos() : suspendedNanos) - sleptNanos;
    return startOfClockNanos + (long) (awakeNanos * rate);
  }

  /** Pauses the process, and stops its monotonic clock until it runs again. */
  public void suspend() {
    mailbox.pause();
    suspendedNanos = world.timeline.nowNanos();
    wall.coverRounding();
  }

  /** For how long this machine was suspended in all. */
  public long sleptNanos() {
    return sleptNanos;
  }

  private void wake() {
    if (suspendedNanos != null) {
      sleptNanos += world.timeline.nowNanos() - suspendedNanos;
      suspendedNanos = null;
    }
  }

  /** Whether a reader on another thread would find that this leader has its read lease. */
  public boolean holdsReadLease() {
    return leader().contact().readLease().holds(wall.millis(nowNanos()), nowNanos());
  }

  public SimWorld world() {
    return world;
  }

  public boolean isRunning() {
    return node != null;
  }

  public Node node() {
    return Objects.requireNonNull(node);
  }

  public NodeMonitor monitor() {
    return Objects.requireNonNull(monitor);
  }

  public @Nullable SimDisk disk() {
    return disk;
  }

  /** Only the machines of an overloaded cluster have one. */
  public Uplink uplink() {
    return Objects.requireNonNull(uplink);
  }

  public Mailbox mailbox() {
    return mailbox;
  }

  /** Number of the running process, or of the last one. */
  public int boot() {
    return boots;
  }

  public boolean isServing() {
    Leader leading = node == null ? null : Cores.leaderOrNull(node);
    return leading != null && leading.servingState().isServing();
  }

  public Leader leader() {
    return Objects.requireNonNull(Cores.leaderOrNull(node()));
  }

  public @Nullable NodeMonitor monitorOrNull() {
    return monitor;
  }

  /** The monitor of the data that this process of the node has or had. */
  public NodeMonitor monitorOf(ProcessIdentity process) {
    return Objects.requireNonNull(monitors.get(process.incarnation()));
  }

  public long incarnation() {
    return incarnation;
  }

  /** The last heartbeat reply from each peer in the current sessions. */
  public List<Reply> heartbeatReplies() {
    List<Reply> replies = new ArrayList<>();
    for (SimLink link : links) {
      if (link.lastHeartbeatReply != null) {
        replies.add(link.lastHeartbeatReply);
      }
    }
    return replies;
  }

  public SimNode peer(int follower) {
    return peers.get(follower);
  }

  /** Whether the link reports that this peer belongs to another cluster. */
  public boolean isRefusedBy(int peer) {
    return links.get(peer).foreign;
  }

  /** See {@link SimLink#certainlyKeepsUp}. */
  public boolean followerCertainlyKeepsUp(int follower) {
    return links.get(follower).certainlyKeepsUp();
  }

  /** Whether any incarnation has sent a vote for this leadership. */
  public boolean hasSentVote(Leadership leadership) {
    return monitors.values().stream().anyMatch(each -> each.hasSentVote(leadership));
  }

  /** The latest epoch in which any incarnation has persisted a vote. */
  long newestVotedEpoch() {
    return monitors.values().stream()
        .mapToLong(each -> each.durableState().votedFor().epoch())
        .max()
        .orElse(0);
  }

  /** The votes that the incarnations of this node have cast for this leadership. */
  public List<Vote> votesFor(Leadership leadership) {
    return monitors.values().stream()
        .flatMap(each -> Stream.ofNullable(each.voteFor(leadership)))
        .toList();
  }

  /** Whether this node says that it runs because its leader reaches too few followers. */
  public boolean isTakingOver() {
    return node().role() instanceof CandidateRole candidate
        && candidate.election().cause() == ElectionCause.TAKEOVER;
  }

  /** Checks a reply that this node sends. */
  void checkReply(Reply reply) {
    monitor().checkReply(reply);
  }

  /** Starts a process with the data on the disk, if there is one. */
  public void start() {
    if (node != null || destroyed) {
      return;
    }
    boots++;
    boolean newIncarnation = monitor == null || !world.plan.durable();
    if (world.plan.durable() && disk == null) {
      disk = new SimDisk(world, this);
      newIncarnation = true;
    }
    SimDisk present = disk;
    NodeState state =
        present == null
            ? world.sequenceClients.configure(new NodeState(world.plan.limits().backlogBytes()))
            : present.load();
    if (newIncarnation) {
      incarnation = random.nextLong();
      incarnations++;
      monitor = new NodeMonitor(world, index, incarnations, present);
      monitors.put(incarnation, monitor());
    } else {
      world.events.record(SimEvent.RESTARTED_WITH_DISK);
    }
    monitor().begin(state);
    NodeSettings settings = settings(random.nextLong(), random::nextLong);
    Node started = new Node(settings, state, this, new Listener(), nowNanos());
    started.diskMonitor().setSlowNanos(world.plan.slowDiskNanos());
    node = started;
    world.trace(() -> this + " starts as process " + started.process());
    world.tell(observer -> observer.onStarted(this));
    run(() -> started.start(nowNanos()));
  }

  private NodeSettings settings(long boot, LongSupplier ids) {
    return new NodeSettings(
        new ProcessIdentity(incarnation, boot),
        index == 0 ? initialMembers(world.plan, 0).with(world.zones.settings()) : null,
        world.plan.startQuorum(),
        world.plan.durable(),
        world.plan::automatic,
        world.plan.initialMinimum(),
        world.plan.durable() ? world.plan.readLeaseNanos() : 0,
        world.priorReadLeaseNanos,
        world.plan.availability(),
        world.plan.limits(),
        wall,
        ids,
        zone(),
        ClientAccess.UNSPECIFIED);
  }

  /**
   * The process that would follow a crash at this instant. It is connected to nothing, so a check
   * can question it without changing the run.
   */
  public Node restartOnTrial() {
    NodeState recovered = Objects.requireNonNull(disk).recoverable();
    return new Node(settings(0, () -> 1), recovered, new NoOpOutbox(), () -> {}, nowNanos());
  }

  private final class Listener implements NodeListener {

    @Override
    public void onTransition() {}

    @Override
    public void onVote(VoteRequest request, boolean forSelf) {
      monitor().onVote(request.proposed());
      world.tell(observer -> observer.onVote(SimNode.this, request));
    }

    @Override
    public void onStepEnded() {
      idleUntilNanos = Long.MIN_VALUE;
    }

    @Override
    public void onHandover(HandoverReason reason, String preferredZone) {
      world.trace(() -> SimNode.this + " begins a switchover");
      movesUntilNanos = nowNanos() + 2 * Plan.LINK_TIMEOUT_NANOS;
    }
  }

  /** The initial membership. */
  static Membership initialMembers(Plan plan, int self) {
    List<String> urls = IntStream.range(0, plan.nodes()).mapToObj(SimNode::url).toList();
    return new Membership(urls, self, plan.defaultQuorum(), 0, 0);
  }

  /** Whether this node is in the given set of voters. */
  public boolean isIn(Membership members, long voters) {
    return JointConfig.contains(voters, members.urls().indexOf(url(index)));
  }

  static int indexOf(String url) {
    return URLS.indexOf(url);
  }

  public static String url(int index) {
    return URLS.get(index);
  }

  /** Kills the process, which loses its waiting tasks and, without a disk, its data. */
  public void crash() {
    if (node != null) {
      world.trace(() -> this + " crashes");
      if (isServing() && random.nextBoolean()) {
        resetConnections();
      }
      node = null;
      readLeaseSinceNanos = null;
      leaderContactSinceNanos = null;
      links.forEach(SimLink::disconnect);
      links = List.of();
      pendingRequests.clear();
      clusterChanges = 0;
      mailbox.discard();
      if (disk != null) {
        disk.crash();
      }
    }
  }

  /** The other nodes see the connections of this leader close. */
  public void resetConnections() {
    Leadership leadership = leader().leadership();
    world.events.record(SimEvent.CONNECTIONS_RESET);
    for (SimNode other : world.nodes) {
      world.timeline.after(
          random.nextLong(Plan.MILLI),
          () -> other.run(() -> other.node().peers().onDisconnected(leadership)));
    }
  }

  public void crashAndRestart() {
    crash();
    world.timeline.after(random.nextLong(60 * Plan.MILLI), this::start);
  }

  /** Empties the disk while no process runs. */
  public void wipe() {
    crash();
    world.trace(() -> this + " is wiped");
    world.events.record(SimEvent.WIPED);
    disk = null;
    monitor = null;
    wall.forget();
  }

  /** Loses the machine with its disk. Nothing runs at this address until {@link #replace}. */
  public void destroy() {
    wipe();
    destroyed = true;
  }

  public void replace() {
    destroyed = false;
    start();
  }

  public String zone() {
    return world.zones.labels().get(index);
  }

  /** Runs the task on the node's event loop, if the node runs. */
  public void run(Runnable task) {
    run(task, () -> {});
  }

  /** As {@link #run(Runnable)}, for a task that changes nothing that the oracle observes. */
  public void runReader(Runnable task) {
    if (node != null && !mailbox.isPaused() && suspendedNanos == null) {
      task.run();
    } else {
      run(task);
    }
  }

  /**
   * @param afterwards runs once the oracle has observed the step
   */
  private void run(Runnable task, Runnable afterwards) {
    if (node == null) {
      return;
    }
    int present = boots;
    mailbox.run(
        () -> {
          if (node != null && present == boots) {
            wake();
            task.run();
            afterStep();
            afterwards.run();
          }
        });
  }

  /** Called after each step of the node. */
  private void afterStep() {
    if (node != null) {
      world.oracle.observe(this);
    }
  }

  private void tick() {
    if (mailbox.isPaused()) {
      pausedNanos = world.timeline.nowNanos();
    }
    run(
        () -> {
          tickUnlessIdle();
          // At least until the next tick, so that no break in between is missed.
          boolean holdsReadLease =
              isServing() && leader().contact().readableUntilNanos() > nowNanos() + Plan.TICK_NANOS;
          readLeaseSinceNanos = since(holdsReadLease, readLeaseSinceNanos);
          leaderContactSinceNanos =
              since(
                  node().hasLiveLeader(nowNanos() + 2 * Plan.TICK_NANOS), leaderContactSinceNanos);
          if (world.load == null || ticks % LIMIT_CHECK_INTERVAL_TICKS_UNDER_LOAD == 0) {
            LimitCheck.check(world, this, links);
          }
          world.oracle.readLeases.check(this);
        },
        () -> world.tell(observer -> observer.onTick(this)));
    ticks++;
    if (node != null && ticks % RECEIPT_CHECK_INTERVAL_TICKS == 0) {
      world.oracle.checkReceipts(this);
    }
    world.timeline.after(Plan.TICK_NANOS, this::tick);
  }

  private void tickUnlessIdle() {
    if (nowNanos() < idleUntilNanos) {
      world.events.record(SimEvent.TICK_SKIPPED);
      return;
    }
    tickedNanos = nowNanos();
    node().tick(nowNanos());
    if (world.skipsIdleTicks) {
      idleUntilNanos = nowNanos() + node().idleNanos(nowNanos());
    }
  }

  private @Nullable Long since(boolean holds, @Nullable Long before) {
    return !holds ? null : before == null ? (Long) nowNanos() : before;
  }

  /** Whether this node leads and has held its read lease without interruption for this long. */
  public boolean hasHeldReadLeaseFor(long nanos) {
    return hasLasted(readLeaseSinceNanos, nanos);
  }

  /** Whether this node has had uninterrupted leader contact for this long. */
  public boolean hasHadLeaderContactFor(long nanos) {
    return hasLasted(leaderContactSinceNanos, nanos);
  }

  private boolean hasLasted(@Nullable Long since, long nanos) {
    return node != null && !mailbox.isPaused() && since != null && nowNanos() - since > nanos;
  }

  /** A client reads what this node holds. */
  public void readLocal(int key) {
    if (node != null && !mailbox.isPaused() && !node.role().isLeader()) {
      if (node.isCaughtUp()) {
        world.events.record(SimEvent.LOCAL_READ);
        Key readKey = world.oracle.keys.get(key);
        monitor().readLocally(key, node.store().newest(readKey));
      } else {
        world.events.record(SimEvent.LOCAL_READ_REFUSED);
      }
    }
  }

  @Override
  public void open(List<String> urls) {
    links.forEach(SimLink::close);
    List<SimLink> opened = new ArrayList<>();
    peers = urls.stream().map(world::nodeAt).toList();
    for (SimNode target : peers) {
      opened.add(new SimLink(this, world, target, opened.size()));
    }
    links = opened;
  }

  @Override
  public void close() {
    links.forEach(SimLink::close);
    links = List.of();
  }

  @Override
  public void openSession(int follower, long session) {
    world.oracle.observeLeadership(this);
    world.trace(() -> this + ": session " + session + " with " + links.get(follower));
    links.get(follower).openSession(session);
  }

  @Override
  public void disconnect(int follower) {
    links.get(follower).disconnect();
  }

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
    world.oracle.observeLeadership(this);
    if (heartbeat instanceof LeaderHeartbeat ofLeader) {
      LimitCheck.observeTombstoneFloor(world, this, ofLeader.floors().tombstoneFloor());
    }
    links.get(follower).heartbeat(heartbeatNumber, heartbeat);
  }

  @Override
  public void append(int follower, ProcessIdentity process, List<Mutation> write) {
    world.oracle.observeAppended(this);
    links.get(follower).append(process, write);
  }

  @Override
  public int maxChunksInFlight(int follower) {
    return SimLink.maxChunksInFlight(follower);
  }

  @Override
  public void snapshot(int follower, SnapshotChunk chunk) {
    chunkSentNanos = world.timeline.nowNanos();
    world.trace(
        () ->
            this
                + ": chunk "
                + chunk.number()
                + " of "
                + chunk.head()
                + " for "
                + links.get(follower));
    links.get(follower).snapshot(chunk);
  }

  @Override
  public void requestVote(int follower, long number, VoteRequest request) {
    if (isTakingOver()) {
      world.events.record(SimEvent.TAKEOVER);
    }
    if (node().view().candidateAfterTimeout()) {
      world.events.record(SimEvent.ELECTION_TIMED_OUT);
    }
    Ballot ballot = world.oracle.elections.ballot(this, request.proposed());
    ballot.onVoteRequested();
    LeadershipCheck.onVoteRequest(world, ballot, request);
    world.trace(() -> this + ": requests the vote of " + links.get(follower) + ": " + request);
    links.get(follower).requestVote(number, request);
  }

  @Override
  public void pull(int follower, long number, Pull pull) {
    world.trace(() -> this + ": pulls from " + links.get(follower) + ": " + pull);
    world.oracle.elections.ballot(this, pull.leadership()).onPull(peers.get(follower));
    links.get(follower).pull(number, pull);
  }

  @Override
  public void timeoutNow(int follower, Leadership leadership) {
    world.trace(() -> this + ": transfers leadership to " + links.get(follower));
    peers.get(follower).wasTransferTarget = true;
    links.get(follower).invite(leadership);
  }

  @Override
  public String toString() {
    return "n" + index;
  }
}
