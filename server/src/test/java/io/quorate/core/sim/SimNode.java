package io.quorate.core.sim;

import io.quorate.core.Node;
import io.quorate.core.data.GrantRequest;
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
import io.quorate.core.data.Votes;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The place of a node, where one process runs after another, each with the core in a simulated
 * server.
 */
final class SimNode implements Outbox {

  private static final int RECEIPTS_LOOKED_AT_EVERY = 16;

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
   * Requests made here that have no version yet or, with an idempotency key, no answer; oldest
   * first.
   */
  final List<ClientRequest> asked = new ArrayList<>();

  private List<SimLink> links = List.of();
  private @Nullable Node node;
  private @Nullable SimDisk disk;
  private @Nullable NodeWatch watch;
  private final List<NodeWatch> watches = new ArrayList<>();
  private long incarnation;
  private int incarnations;
  private int boots;
  private int ticks;

  /** Since when, by its clock, enough followers have heard this leader; null if they do not. */
  private @Nullable Long heardSinceNanos;

  /** Since when, by its clock, this follower has heard a leader without a break; else null. */
  private @Nullable Long hearsSinceNanos;

  /** How many epochs it has granted to candidates. */
  int grantsToOthers;

  /** When it last sent a chunk of a snapshot, in simulated time. */
  long chunkSentNanos;

  /** When it was last seen paused, in simulated time; null if it never was. */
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

  /** By this node's own clock. */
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
    return leading != null && leading.obstacle().isEmpty();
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

  /** The replies of other nodes in the current sessions. */
  List<Reply> standings() {
    List<Reply> standings = new ArrayList<>();
    for (SimLink link : links) {
      if (link.standing != null) {
        standings.add(link.standing);
      }
    }
    return standings;
  }

  /** Whether the link reports that this peer belongs to another cluster. */
  boolean isRefusedBy(int peer) {
    return links.get(peer).foreign;
  }

  /** Whether any incarnation has replied that it grants this leadership. */
  boolean everAnswered(Leadership leadership) {
    return watches.stream().anyMatch(each -> each.hasAnswered(leadership));
  }

  /** Whether an incarnation granted it that held all it had ever acknowledged. */
  boolean everCountedFor(Leadership leadership) {
    return watches.stream().anyMatch(each -> each.countsFor(leadership));
  }

  /** It replies to a leader. */
  void answers(Reply reply) {
    watch().answers(reply);
  }

  /** Starts a process with the data on the disk, if there is one. */
  void start() {
    if (node != null) {
      return;
    }
    boots++;
    boolean born = watch == null || !world.plan.durable();
    if (world.plan.durable() && disk == null) {
      disk = new SimDisk(world, this);
      born = true;
    }
    SimDisk present = disk;
    NodeState state =
        present == null ? new NodeState(world.plan.limits().backlogBytes()) : present.load();
    if (born) {
      incarnation = random.nextLong();
      incarnations++;
      watch = new NodeWatch(world, index, incarnations, present);
      watches.add(watch());
    } else {
      world.tally.note(Happening.RESTARTED_WITH_DISK);
    }
    watch().begin(state);
    Node.Settings settings =
        new Node.Settings(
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

  /** The nodes with which the cluster begins. */
  static Membership firstMembers(Plan plan, int self) {
    List<String> urls = IntStream.range(0, plan.nodes()).mapToObj(SimNode::url).toList();
    return new Membership(urls, self, 1, 0, 0);
  }

  /** Whether it counts in this cluster. */
  boolean isIn(Membership members, long voters) {
    return Votes.has(voters, members.urls().indexOf(url(index)));
  }

  static String url(int index) {
    return URLS.get(index);
  }

  /** The process ends and loses its waiting tasks and, without a disk, its data. */
  void crash() {
    if (node != null) {
      world.trace(() -> this + " crashes");
      node = null;
      heardSinceNanos = null;
      hearsSinceNanos = null;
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
            noticed();
          }
        });
  }

  /** Called after each step of the node. */
  private void noticed() {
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
          boolean heard = serves() && leader().readableUntilNanos() - nowNanos() > Plan.TICK_NANOS;
          heardSinceNanos = since(heard, heardSinceNanos);
          hearsSinceNanos =
              since(node().hearsLeader(nowNanos() + 2 * Plan.TICK_NANOS), hearsSinceNanos);
          LimitWatch.check(world, this, links);
        });
    ticks++;
    if (node != null && ticks % RECEIPTS_LOOKED_AT_EVERY == 0) {
      world.oracle.checkReceipts(this);
    }
    world.timeline.after(Plan.TICK_NANOS, this::tick);
  }

  private @Nullable Long since(boolean holds, @Nullable Long before) {
    return !holds ? null : before == null ? (Long) nowNanos() : before;
  }

  /** Whether it leads, and enough followers have heard it without a break for this long. */
  boolean isHeardFor(long nanos) {
    return hasLasted(heardSinceNanos, nanos);
  }

  /** Whether it follows, and has heard a leader without a break for this long. */
  boolean hasHeardLeaderFor(long nanos) {
    return hasLasted(hearsSinceNanos, nanos);
  }

  private boolean hasLasted(@Nullable Long since, long nanos) {
    return node != null && !mailbox.isPaused() && since != null && nowNanos() - since > nanos;
  }

  /** A client reads what this node holds. */
  void readLocal(int key) {
    if (node != null && !mailbox.isPaused() && node.leader() == null) {
      if (node.isCaughtUp()) {
        world.tally.note(Happening.LOCAL_READ);
        Key asks = world.oracle.keys.get(key);
        watch().readLocally(key, node.store().newest(asks));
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
  public void grant(int follower, long number, GrantRequest request) {
    if (node().standsByItself()) {
      world.tally.note(Happening.STOOD_BY_ITSELF);
      LeadershipCheck.standsByItself(world, this);
    }
    world.trace(() -> this + ": asks " + links.get(follower) + " for " + request);
    links.get(follower).grant(number, request);
  }

  @Override
  public void pull(int follower, long number, Pull pull) {
    world.trace(() -> this + ": pulls from " + links.get(follower) + ": " + pull);
    links.get(follower).pull(number, pull);
  }

  @Override
  public void invite(int follower, Leadership leadership) {
    world.trace(() -> this + ": invites " + links.get(follower));
    links.get(follower).invite(leadership);
  }

  @Override
  public String toString() {
    return "n" + index;
  }
}
