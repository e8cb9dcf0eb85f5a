package io.quorate.core.story;

import io.quorate.core.Cores;
import io.quorate.core.membership.TransitionOutcome;
import io.quorate.core.membership.MembershipChangeRequest;
import io.quorate.core.Node;
import io.quorate.core.role.PromotionOutcome;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The place of a node, where one process runs after another, and the clients that talk to it. */
final class StoryNode implements Waiter {

  final String name;
  private final Story story;
  private final LeaderLimits limits;
  StoryDisk disk;
  private @Nullable Node node;
  private @Nullable Runnable checkpointEnd;
  private String role = "";

  /** Whether the node's timers are paused. */
  boolean paused;

  long wallOffsetMillis;

  StoryNode(String name, Story story, LeaderLimits limits) {
    this.name = name;
    this.story = story;
    this.limits = limits;
    this.disk = new StoryDisk(story.nextId());
  }

  void start() throws ReflectiveOperationException {
    start(story.members(name));
  }

  /** Starts with variables that list these nodes. */
  void start(Membership members) throws ReflectiveOperationException {
    boolean durable = story.isDurable();
    long leaseNanos = durable ? limits.linkTimeoutNanos() : 0;
    NodeSettings settings =
        new NodeSettings(
            new ProcessIdentity(disk.incarnation, story.nextId()),
            members.self() == 0 ? members : null,
            durable ? 0 : 1,
            durable,
            story::isAutomatic,
            1,
            leaseNanos,
            leaseNanos,
            limits,
            nowNanos -> Cores.WALL.millis(nowNanos) + wallOffsetMillis,
            story::nextId);
    StoryLinks links = new StoryLinks(this, story);
    NodeState state =
        durable ? disk.load(limits.backlogBytes()) : new NodeState(limits.backlogBytes());
    Node starting = new Node(settings, state, links, () -> {}, story.nowNanos());
    node = starting;
    run(() -> starting.start(story.nowNanos()));
  }

  void crash() {
    node = null;
    role = "";
  }

  /** Takes away all its data. */
  void wipe() {
    crash();
    disk = new StoryDisk(story.nextId());
  }

  void stallDisk(boolean stalled) {
    disk.stalled = stalled;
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

  /** Whether it is still this process that runs. */
  boolean isRunning(Node process) {
    return node == process;
  }

  Node node() {
    return Objects.requireNonNull(node, () -> name + " does not run");
  }

  /** Has the node do something. Then its disk persists what was appended. */
  void run(Runnable step) {
    step.run();
    while (disk.persist()) {
      node().onPersisted(disk.persisted(), story.nowNanos());
    }
    Leader leader = node().leader();
    boolean leads = leader != null && leader.servingState().isServing();
    String now = leads ? "leads epoch " + node().state().epochState().leadership().epoch() : "";
    if (!now.equals(role)) {
      tell(now.isEmpty() ? "no longer leads" : now);
      role = now;
    }
  }

  void tell(String what) {
    story.tell(name + ": " + what);
  }

  void tick() {
    if (node != null && !paused) {
      run(() -> node().tick(story.nowNanos()));
    }
  }

  void put(WriteRequest asked) {
    run(() -> node().put(asked, story.nowNanos()));
  }

  @Override
  public void completed(Write write, Outcome answer) {
    String how =
        switch (answer) {
          case CONFIRMED -> "confirmed ";
          case UNCONFIRMED -> "has not confirmed in time ";
          case UNKNOWN -> "will never know about ";
        };
    tell(how + write.last().revision() + ", w=" + write.required());
  }

  @Override
  public void refused(Refusal refusal) {
    tell("refused, " + refusal.reason());
  }

  void promote(boolean force) {
    long now = story.nowNanos();
    long deadlineNanos = now + 10 * limits.linkTimeoutNanos();
    run(() -> node().promote(force, deadlineNanos, this::promoted, now));
  }

  private void promoted(PromotionOutcome outcome) {
    if (outcome.kind() != PromotionOutcome.Kind.DONE) {
      tell("not promoted, " + outcome.reason());
    }
  }

  void handOver(String to) {
    Membership members = story.members(name);
    int place = story.members(to).self();
    int follower = place < members.self() ? place : place - 1;
    long now = story.nowNanos();
    long deadlineNanos = now + 10 * limits.linkTimeoutNanos();
    run(() -> node().switchOver(follower, deadlineNanos, this::handedOver, now));
  }

  void remove(String other) {
    long now = story.nowNanos();
    long deadlineNanos = now + 10 * limits.linkTimeoutNanos();
    MembershipChangeRequest removal = new MembershipChangeRequest(null, Story.SCHEME + other);
    run(() -> node().changeMembers(removal, deadlineNanos, this::membershipChanged, now));
  }

  private void membershipChanged(TransitionOutcome outcome) {
    tell(
        outcome.kind() == TransitionOutcome.Kind.DONE
            ? "membership changed in epoch " + outcome.epoch()
            : "membership not changed, " + outcome.reason());
  }

  private void handedOver(TransitionOutcome outcome) {
    tell(
        outcome.kind() == TransitionOutcome.Kind.DONE
            ? "handed over to epoch " + outcome.epoch()
            : "not handed over, " + outcome.reason());
  }

  /** A confirmed read of a leader, a local read of any other. */
  void read(Key key) {
    Leader leader = node().leader();
    boolean may =
        leader == null ? node().isCaughtUp() : story.nowNanos() < leader.readableUntilNanos();
    Entry held = leader == null ? node().store().newest(key) : node().store().confirmed(key);
    if (!may) {
      tell(node().view().removed() ? "was removed, and serves no reads" : "does not answer reads");
    } else if (held == null || held.isTombstone()) {
      tell("has no " + key);
    } else {
      tell("has " + Wording.of(held.toMutation(key)));
    }
  }
}
