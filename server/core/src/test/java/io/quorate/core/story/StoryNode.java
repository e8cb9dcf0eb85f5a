package io.quorate.core.story;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.PromotionOutcome;
import io.quorate.core.view.ZoneStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A machine that runs one process after another, and the client that sends it requests. */
final class StoryNode implements Waiter {

  final String name;
  private final Story story;
  private final LeaderLimits limits;
  StoryDisk disk;
  private @Nullable Node node;
  private @Nullable Runnable checkpointEnd;
  private String role = "";

  /** When the node's timers were paused; null while they run. */
  private @Nullable Long pausedNanos;

  long wallOffsetMillis;

  StoryNode(String name, Story story, LeaderLimits limits) {
    this.name = name;
    this.story = story;
    this.limits = limits;
    this.disk = new StoryDisk(story.nextId());
  }

  void start() throws ReflectiveOperationException {
    start(story.initialMembers(name));
  }

  /** Starts a process that is configured with this membership. */
  void start(Membership members) throws ReflectiveOperationException {
    start(members, story.nextId());
  }

  private void start(Membership members, long boot) throws ReflectiveOperationException {
    boolean durable = story.isDurable();
    long readLeaseNanos = durable ? limits.linkTimeoutNanos() : 0;
    NodeSettings settings =
        new NodeSettings(
            new ProcessIdentity(disk.incarnation, boot),
            members.self() == 0 ? members : null,
            durable ? 0 : 1,
            durable,
            story::isAutomatic,
            1,
            readLeaseNanos,
            readLeaseNanos,
            story.availability,
            limits,
            nowNanos -> Cores.WALL.millis(nowNanos) + wallOffsetMillis,
            story::nextId,
            story.zones.getOrDefault(name, ""),
            ClientAccess.UNSPECIFIED);
    StoryLinks links = new StoryLinks(this, story);
    NodeState state =
        durable ? disk.load(limits.backlogBytes()) : new NodeState(limits.backlogBytes());
    Node starting = new Node(settings, state, links, () -> {}, story.nowNanos());
    node = starting;
    run(() -> starting.start(story.nowNanos()));
  }

  /**
   * Goes back to an earlier disk under the same process identity, as a restored virtual machine
   * does.
   */
  void revertTo(StoryDisk earlier) throws ReflectiveOperationException {
    long boot = node().process().boot();
    disk = earlier;
    start(story.initialMembers(name), boot);
  }

  void crash() {
    node = null;
    role = "";
  }

  /** Crashes the node and erases its data. */
  void wipe() {
    crash();
    disk = new StoryDisk(story.nextId());
  }

  void stallDisk(boolean stalled) {
    disk.stalled = stalled;
    disk.fsyncNanos = 0;
    disk.busy &= stalled;
    disk.full &= stalled;
    disk.nearlyFull &= stalled;
    run(() -> {});
  }

  void slowDisk(long fsyncNanos) {
    disk.stalled = true;
    disk.fsyncNanos = fsyncNanos;
  }

  void exhaustLog() {
    disk.busy = true;
  }

  void fillDisk() {
    disk.full = true;
  }

  void nearlyFillDisk() {
    disk.nearlyFull = true;
  }

  void deleteFiles() {
    disk.lost = true;
    run(() -> {});
  }

  void beginCheckpoint() {
    checkpointEnd = disk.beginCheckpoint(node().state());
  }

  void finishCheckpoint() {
    Objects.requireNonNull(checkpointEnd, "no snapshot was begun").run();
  }

  boolean isRunning() {
    return node != null;
  }

  /** Whether this process is still the running one. */
  boolean isRunning(Node process) {
    return node == process;
  }

  Node node() {
    return Objects.requireNonNull(node, () -> name + " does not run");
  }

  /** Runs one step of the node, persists what the step appended, and prints any change of role. */
  void run(Runnable step) {
    step.run();
    while (disk.fsyncNanos > 0 ? disk.advanceSlowFsync(story.nowNanos()) : disk.persist()) {
      node().onPersisted(disk.persisted(), story.nowNanos());
    }
    Leader leader = Cores.leaderOrNull(node());
    boolean leads = leader != null && leader.servingState().isServing();
    String now = leads ? "leads epoch " + node().state().epochState().leadership().epoch() : "";
    if (!now.equals(role)) {
      print(now.isEmpty() ? "no longer leads" : now);
      role = now;
    }
  }

  void print(String line) {
    story.print(name + ": " + line);
  }

  boolean isPaused() {
    return pausedNanos != null;
  }

  void pause() {
    pausedNanos = story.nowNanos();
  }

  void resume() {
    if (node != null && pausedNanos != null) {
      node.onPaused(story.nowNanos() - pausedNanos);
    }
    pausedNanos = null;
  }

  void tick() {
    if (node != null && pausedNanos == null) {
      run(() -> node().tick(story.nowNanos()));
    }
  }

  void put(WriteRequest request) {
    run(() -> node().clients().propose(request, story.nowNanos()));
  }

  @Override
  public void completed(WriteResult write, Outcome outcome) {
    String result =
        switch (outcome) {
          case CONFIRMED -> "confirmed ";
          case UNCONFIRMED -> "timed out waiting to confirm ";
          case UNKNOWN -> "outcome unknown for ";
        };
    print(result + write.revision() + ", w=" + write.writeQuorum());
  }

  @Override
  public void refused(Refusal refusal) {
    print("refused, " + refusal.reason());
  }

  void promote(boolean force) {
    long now = story.nowNanos();
    long deadlineNanos = now + 10 * limits.linkTimeoutNanos();
    run(() -> node().operator().promote(force, deadlineNanos, this::promoted, now));
  }

  private void promoted(PromotionOutcome outcome) {
    if (outcome.kind() != PromotionOutcome.Kind.DONE) {
      print("not promoted, " + outcome.reason());
    }
  }

  void transferLeadership(String to) {
    Membership members = Objects.requireNonNull(node().state().membership());
    int follower = members.followerOf(members.find(Story.SCHEME + to));
    long now = story.nowNanos();
    long deadlineNanos = now + 10 * limits.linkTimeoutNanos();
    run(() -> node().operator().switchOver(follower, deadlineNanos, this::transferred, now));
  }

  /** Adds, removes or replaces a node. */
  void changeMembers(@Nullable String added, @Nullable String removed) {
    long now = story.nowNanos();
    long deadlineNanos = now + 10 * limits.linkTimeoutNanos();
    MembershipChangeRequest request = new MembershipChangeRequest(url(added), url(removed));
    run(
        () ->
            node().operator().changeMembers(request, deadlineNanos, this::membershipChanged, now));
  }

  private static @Nullable String url(@Nullable String name) {
    return name == null ? null : Story.SCHEME + name;
  }

  void changeMinimum(int minimum) {
    long now = story.nowNanos();
    long deadlineNanos = now + limits.linkTimeoutNanos();
    run(
        () ->
            node()
                .operator()
                .changeQuorums(
                    new QuorumChange(minimum, null), deadlineNanos, this::minimumChanged, now));
  }

  private void minimumChanged(ClusterChangeOutcome outcome) {
    print(
        outcome.kind() == ClusterChangeOutcome.Kind.DONE
            ? "minimum changed"
            : "minimum not changed, " + outcome.reason());
  }

  void changeDefault(int quorum) {
    changeSettings("default", new ClusterSettings(quorum, 0, 0, ZoneSettings.NONE));
  }

  void changeZones(ZoneSettings zones) {
    changeSettings(
        "zone settings",
        Objects.requireNonNull(node().state().membership()).settings().with(zones));
  }

  void printZones() {
    FaultTolerance tolerance = Cores.leaderOf(node()).faultTolerance(story.nowNanos());
    for (ZoneStatus.Zone zone : tolerance.zones().all()) {
      print(
          "zone "
              + zone.name()
              + " has "
              + zone.available()
              + " available; without it, writes "
              + (tolerance.isWritableWithout(zone) ? "go on" : "stop"));
    }
  }

  private void changeSettings(String what, ClusterSettings settings) {
    long now = story.nowNanos();
    run(
        () ->
            node()
                .operator()
                .changeSettings(
                    settings,
                    now + 10 * limits.linkTimeoutNanos(),
                    committed -> print(what + (committed ? " committed" : " not committed")),
                    now));
  }

  void printQuorums() {
    FaultTolerance tolerance = Cores.leaderOf(node()).faultTolerance(story.nowNanos());
    print(
        "default w="
            + tolerance.defaultQuorum()
            + ", minimum "
            + tolerance.quorums().minimum()
            + ", "
            + tolerance.failures()
            + " may fail");
    print(tolerance.reason());
  }

  void printMembers() {
    print(Wording.of(Objects.requireNonNull(node().state().membership())));
  }

  private void membershipChanged(ClusterChangeOutcome outcome) {
    print(
        outcome.kind() == ClusterChangeOutcome.Kind.DONE
            ? "membership changed in epoch " + outcome.epoch()
            : "membership not changed, " + outcome.reason());
  }

  private void transferred(ClusterChangeOutcome outcome) {
    print(
        outcome.kind() == ClusterChangeOutcome.Kind.DONE
            ? "leadership transferred in epoch " + outcome.epoch()
            : "leadership not transferred, " + outcome.reason());
  }

  /** Performs a confirmed read at a leader, or a local read at any other node. */
  void read(Key key) {
    Leader leader = Cores.leaderOrNull(node());
    boolean readable =
        leader == null
            ? node().isCaughtUp()
            : story.nowNanos() < leader.contact().readableUntilNanos();
    Entry held = leader == null ? node().store().newest(key) : node().store().confirmed(key);
    if (!readable) {
      print(node().view().removed() ? "was removed, and serves no reads" : "serves no reads");
    } else if (held == null || held.isTombstone()) {
      print("has no " + key);
    } else {
      print("has " + Wording.of(held.toMutation(key)));
    }
  }
}
