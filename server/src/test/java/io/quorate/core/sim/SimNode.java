package io.quorate.core.sim;

import io.quorate.core.Node;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.JointConfig;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A simulated machine that runs one process after another, each hosting the core. */
final class SimNode implements Outbox {

  private static final int RECEIPT_CHECK_INTERVAL_TICKS = 16;

  private static final List<String> URLS =
      IntStream.range(0, Long.SIZE).mapToObj(index -> "sim://n" + index).toList();

  final int index;
  private final SimWorld world;
  final SplittableRandom random;
  private final double rate;
  private final long startOfClockNanos;
  final SimWallClock wall;
  private final Mailbox mailbox = new Mailbox();

  /**
   * Requests to this node that have no version yet or, with an idempotency key, no response; oldest
   * first.
   */
  final List<ClientRequest> asked = new ArrayList<>();

  private List<SimLink> links = List.of();
  private @Nullable Node node;
  private @Nullable SimDisk disk;
  private @Nullable NodeWatch watch;
  private final List<NodeWatch> monitors = new ArrayList<>();
  private long incarnation;
  private int incarnations;
  private int boots;
  private int ticks;

  /** Since when this leader has held its lease, on its own clock; null if it holds none. */
  private @Nullable Long leaseSinceNanos;

  /** Since when this follower has had uninterrupted leader contact, on its own clock; or null. */
  private @Nullable Long leaderContactSinceNanos;

  /** How many votes this node has cast for other candidates. */
  int grantsToOthers;

  /** When this node last sent a snapshot chunk, in simulated time. */
  long chunkSentNanos;

  /** When this node was last seen paused, in simulated time; null if it never was. */
  @Nullable Long pausedNanos;

  SimNode(SimWorld world, int index) {
    this.world = world;
    this.index = index;
    this.random = world.randomFor("n" + index);
    double off = random.nextInt(3) == 0 ? 1 : random.nextDouble();
    this.rate = 1 + (random.nextBoolean() ? off : -off) * Plan.MOST_RATE;
    this.startOfClockNanos = random.nextLong(1_000_000 * Plan.MILLI);
    this.wall = new SimWallClock(world, world.randomFor("clock of " + this));
    world.timeline.after(1 + random.nextLong(Plan.TICK_NANOS), this::tick);
  }

  /** The time on this node's monotonic clock, which drifts. */
  long nowNanos() {
    return startOfClockNanos + (long) (world.timeline.nowNanos() * rate);
  }

  SimWorld world() {
    return world;
  }

  boolean isRunning() {
    return node != null;
  }

  Node node() {
    return Objects.requireNonNull(node);
  }

  NodeWatch watch() {
    return Objects.requireNonNull(watch);
  }

  @Nullable SimDisk disk() {
    return disk;
  }

  Mailbox mailbox() {
    return mailbox;
  }

  /** Number of the running process, or of the last one. */
  int boot() {
    return boots;
  }

  boolean serves() {
    Leader leading = node == null ? null : node.leader();
    return leading != null && leading.servingState().isServing();
  }

  Leader leader() {
    return Objects.requireNonNull(node().leader());
  }

  @Nullable NodeWatch watchOrNull() {
    return watch;
  }

  long incarnation() {
    return incarnation;
  }

  /** The last heartbeat reply from each peer in the current sessions. */
  List<Reply> standings() {
    List<Reply> replies = new ArrayList<>();
    for (SimLink link : links) {
      if (link.standing != null) {
        replies.add(link.standing);
      }
    }
    return replies;
  }

  /** Whether any incarnation has sent a vote for this leadership. */
  boolean everAnswered(Leadership leadership) {
    return monitors.stream().anyMatch(each -> each.hasAnswered(leadership));
  }

  /**
   * Whether any incarnation voted for this leadership while it held everything it had acknowledged.
   */
  boolean everCountedFor(Leadership leadership) {
    return monitors.stream().anyMatch(each -> each.countsFor(leadership));
  }

  /** Checks a reply that this node sends. */
  void answers(Reply reply) {
    watch().answers(reply);
  }

  /** Starts a process with the data on the disk, if there is one. */
  void start() {
    if (node != null) {
      return;
    }
    boots++;
    boolean newIncarnation = watch == null || !world.plan.durable();
    if (world.plan.durable() && disk == null) {
      disk = new SimDisk(world, this);
      newIncarnation = true;
    }
    SimDisk present = disk;
    NodeState state =
        present == null ? new NodeState(world.plan.limits().backlogBytes()) : present.load();
    if (newIncarnation) {
      incarnation = random.nextLong();
      incarnations++;
      watch = new NodeWatch(world, index, incarnations, present);
      monitors.add(watch());
    } else {
      world.tally.note(Happening.RESTARTED_WITH_DISK);
    }
    watch().begin(state);
    NodeSettings settings =
        new NodeSettings(
            new ProcessIdentity(incarnation, random.nextLong()),
            index == 0 ? firstMembers(world.plan, 0) : null,
            world.plan.startQuorum(),
            world.plan.durable(),
            world.plan::automatic,
            world.plan.minWriteQuorum(),
            world.plan.durable() ? world.plan.leaseNanos() : 0,
            world.plan.durable() ? world.plan.leaseNanos() : 0,
            world.plan.limits(),
            wall,
            random::nextLong);
    Node started = new Node(settings, state, this, () -> {}, nowNanos());
    node = started;
    world.trace(() -> this + " starts as process " + started.process());
    run(() -> started.start(nowNanos()));
  }

  /** The initial membership. */
  static Membership firstMembers(Plan plan, int self) {
    List<String> urls = IntStream.range(0, plan.nodes()).mapToObj(SimNode::url).toList();
    return new Membership(urls, self, 1, 0, 0);
  }

  /** Whether this node is in the given set of voters. */
  boolean isIn(Membership members, long voters) {
    return JointConfig.has(voters, members.urls().indexOf(url(index)));
  }

  static String url(int index) {
    return URLS.get(index);
  }

  /** Kills the process, which loses its waiting tasks and, without a disk, its data. */
  void crash() {
    if (node != null) {
      world.trace(() -> this + " crashes");
      node = null;
      leaseSinceNanos = null;
      leaderContactSinceNanos = null;
      links = List.of();
      asked.clear();
      mailbox.discard();
      if (disk != null) {
        disk.crash();
      }
    }
  }

  void crashAndReturn() {
    crash();
    world.timeline.after(random.nextLong(60 * Plan.MILLI), this::start);
  }

  /** Empties the disk while no process runs. */
  void wipe() {
    crash();
    world.trace(() -> this + " is wiped");
    world.tally.note(Happening.WIPED);
    disk = null;
    watch = null;
    wall.forget();
  }

  /** Runs the task on the node's event loop, if the node runs. */
  void run(Runnable task) {
    if (node == null) {
      return;
    }
    int present = boots;
    mailbox.run(
        () -> {
          if (node != null && present == boots) {
            task.run();
            afterStep();
          }
        });
  }

  /** Called after each step of the node. */
  private void afterStep() {
    if (node != null) {
      world.oracle.notice(this);
    }
  }

  private void tick() {
    if (mailbox.isPaused()) {
      pausedNanos = world.timeline.nowNanos();
    }
    run(
        () -> {
          node().tick(nowNanos());
          // At least until the next tick, so that no break in between is missed.
          boolean holdsLease = serves() && leader().readableUntilNanos() - nowNanos() > Plan.TICK_NANOS;
          leaseSinceNanos = since(holdsLease, leaseSinceNanos);
          leaderContactSinceNanos =
              since(node().hearsLeader(nowNanos() + 2 * Plan.TICK_NANOS), leaderContactSinceNanos);
          LimitWatch.check(world, this, links);
        });
    ticks++;
    if (node != null && ticks % RECEIPT_CHECK_INTERVAL_TICKS == 0) {
      world.oracle.checkReceipts(this);
    }
    world.timeline.after(Plan.TICK_NANOS, this::tick);
  }

  private @Nullable Long since(boolean holds, @Nullable Long before) {
    return !holds ? null : before == null ? (Long) nowNanos() : before;
  }

  /** Whether this node leads and has held its lease without interruption for this long. */
  boolean isHeardFor(long nanos) {
    return hasLasted(leaseSinceNanos, nanos);
  }

  /** Whether this node has had uninterrupted leader contact for this long. */
  boolean hasHeardLeaderFor(long nanos) {
    return hasLasted(leaderContactSinceNanos, nanos);
  }

  private boolean hasLasted(@Nullable Long since, long nanos) {
    return node != null && !mailbox.isPaused() && since != null && nowNanos() - since > nanos;
  }

  /** A client reads what this node holds. */
  void readLocal(int key) {
    if (node != null && !mailbox.isPaused() && node.leader() == null) {
      if (node.isCaughtUp()) {
        world.tally.note(Happening.LOCAL_READ);
        Key readKey = world.oracle.keys.get(key);
        watch().readLocally(key, node.store().newest(readKey));
      } else {
        world.tally.note(Happening.LOCAL_READ_REFUSED);
      }
    }
  }

  @Override
  public void open(List<String> urls) {
    links.forEach(SimLink::close);
    List<SimLink> opened = new ArrayList<>();
    for (String url : urls) {
      SimNode target = world.nodes.get(Integer.parseInt(url.substring(url.indexOf('n') + 1)));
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
    world.oracle.noticeLeadership(this);
    world.trace(() -> this + ": session " + session + " with " + links.get(follower));
    links.get(follower).openSession(session);
  }

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
    world.oracle.noticeLeadership(this);
    LimitWatch.noteFloor(world, this, heartbeat.tombstoneFloor());
    links.get(follower).heartbeat(heartbeatNumber, heartbeat);
  }

  @Override
  public void append(int follower, ProcessIdentity process, List<Mutation> write) {
    world.oracle.noticeAppended(this);
    links.get(follower).append(process, write);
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
    if (node().view().electionTimedOut()) {
      world.tally.note(Happening.STOOD_BY_ITSELF);
      LeadershipCheck.standsByItself(world, this);
    }
    world.trace(() -> this + ": requests the vote of " + links.get(follower) + ": " + request);
    links.get(follower).grant(number, request);
  }

  @Override
  public void pull(int follower, long number, Pull pull) {
    world.trace(() -> this + ": pulls from " + links.get(follower) + ": " + pull);
    links.get(follower).pull(number, pull);
  }

  @Override
  public void invite(int follower, Leadership leadership) {
    world.trace(() -> this + ": transfers leadership to " + links.get(follower));
    links.get(follower).invite(leadership);
  }

  @Override
  public String toString() {
    return "n" + index;
  }
}
