package io.quorate.replication;

import io.netty.channel.EventLoop;
import io.quorate.core.membership.TransitionOutcome;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.replication.api.Background;
import io.quorate.replication.api.Convergence;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Settings;
import io.quorate.replication.api.Transition;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a node shows to clients while it leads. Passes writes to the core's loop. */
final class LeaderNode implements LeaderReplica, PublishedRole {

  private final NodeDriver live;
  private final EventLoop loop;
  private final Leader leader;

  /** Links to this leader's followers. Closed once the leadership has ended. */
  private final List<FollowerLink> links;

  private final LeaderReports reports;
  private final MembershipRequests orders;
  private final WriteSamples samples;
  private final Background comparisons = new Background("convergence");

  private volatile Settings settings;
  private volatile List<String> followerIds;

  /** How many followers are connected. */
  private volatile int connected;

  private volatile ServingState servingState = ServingState.Basic.STARTING;

  /** Until when confirmed reads may be served; {@link Long#MAX_VALUE} when they need no lease. */
  private volatile long readableUntilNanos = Long.MIN_VALUE;

  /**
   * Shows one leadership.
   *
   * @param leader the core's leader while this object is shown
   */
  LeaderNode(NodeDriver live, Leader leader, Settings settings) {
    this.live = live;
    this.loop = live.loop();
    this.leader = leader;
    this.settings = settings;
    this.links = live.links().present().subList(0, leader.followers().known());
    this.followerIds = links.stream().map(FollowerLink::nodeId).toList();
    this.reports = new LeaderReports(live, leader, links);
    this.orders = new MembershipRequests(live, leader, reports);
    this.samples = new WriteSamples(leader, links.size());
    for (int follower = 0; follower < links.size(); follower++) {
      int which = follower;
      links.get(follower).onAnswer(nowNanos -> samples.answered(which, nowNanos));
    }
  }

  /** The settings of this node's next leadership, with those that no other leader takes over. */
  Settings passOn(Settings next, List<FollowerLink> nextLinks) {
    List<HttpUrl> urls = nextLinks.stream().map(FollowerLink::url).toList();
    Map<Integer, Settings.Delay> delays = new HashMap<>();
    settings
        .ownDelays()
        .forEach((follower, delay) -> delays.put(urls.indexOf(links.get(follower).url()), delay));
    delays.remove(-1); // of a node that has left
    return new Settings(
        next.writeQuorum(),
        next.minDelayNanos(),
        next.maxDelayNanos(),
        settings.writeTimeoutNanos(),
        delays);
  }

  /**
   * Refuses all reads of this leadership from now on. Call this on the loop, before the store stops
   * showing confirmed values and before any other node hears that the leadership is over.
   *
   * <p>Other threads read the store first and {@link #servingState} second, both volatile. A thread
   * that read the store after this call, or after another leader confirmed something newer,
   * therefore sees the final state. A thread that does not see it read the store while this node
   * led.
   */
  void end(ServingState last) {
    servingState = last;
    readableUntilNanos = Long.MIN_VALUE;
  }

  @Override
  public void note(long nowNanos) {
    servingState = leader.servingState();
    connected = leader.followers().connected(nowNanos);
    readableUntilNanos = leader.readableUntilNanos();
  }

  /** Call this on the loop, every few to tens of milliseconds. */
  void tick(long nowNanos) {
    noteFollowerIds();
    reports.noteVersions(nowNanos);
    samples.tick(nowNanos);
  }

  /** A follower's id is known once it has answered. */
  private void noteFollowerIds() {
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
  public void write(WriteRequest asked) {
    if (loop.inEventLoop()) {
      put(asked, System.nanoTime());
    } else {
      loop.execute(() -> put(asked, System.nanoTime()));
    }
  }

  private void put(WriteRequest asked, long nowNanos) {
    if (!samples.wants(nowNanos)) {
      live.core().put(asked, nowNanos);
      return;
    }
    long before = leader.lastVersion();
    live.core().put(asked, nowNanos);
    long version = leader.lastVersion();
    if (version > before) {
      samples.appended(new Revision(leader.leadership().epoch(), version), asked.required(), nowNanos);
    }
  }

  @Override
  public CompletionStage<Samples> samples(long after) {
    return live.onLoop(() -> samples.since(after, System.nanoTime()));
  }

  @Override
  public NodeServices node() {
    return live.services();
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
  public int minWriteQuorum() {
    return live.minWriteQuorum();
  }

  @Override
  public ServingState servingState() {
    return servingState;
  }

  @Override
  public boolean isBetweenLeaders() {
    return !servingState.isServing() && live.services().leaderSearch().isPromising();
  }

  @Override
  public ServingState confirmedReadState() {
    ServingState present = servingState;
    if (!present.isServing()) {
      return present;
    }
    long until = readableUntilNanos;
    boolean held =
        until == Long.MAX_VALUE || (until != Long.MIN_VALUE && System.nanoTime() - until < 0);
    return held ? present : ServingState.Basic.LEASE_EXPIRED;
  }

  /** Ready only when it leads and could confirm a write with the default quorum. */
  @Override
  public Optional<String> unready() {
    ServingState present = servingState;
    if (!present.isServing()) {
      return Optional.of(present.describe());
    }
    int quorum = settings.writeQuorum();
    int reached = connected;
    return reached >= quorum
        ? Optional.empty()
        : Optional.of(
            "the write quorum is " + quorum + ", and " + reached + " followers are connected");
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public CompletionStage<Change> change(Settings from, Settings to) {
    return live.onLoop(
        () -> {
          if (!isPresent()) {
            return Change.NOT_LEADING;
          }
          if (!settings.equals(from)) {
            return Change.OTHERS_IN_FORCE;
          }
          settings = to;
          live.links().change(to);
          live.core().changeSettings(to.writeQuorum(), to.minDelayNanos(), to.maxDelayNanos());
          return Change.MADE;
        });
  }

  /** Whether this leadership still lasts. Runs on the loop. */
  private boolean isPresent() {
    return live.core().leader() == leader;
  }

  @Override
  public CompletionStage<Optional<WriteReport>> find(Revision token) {
    return live.onLoop(() -> Optional.ofNullable(leader.write(token)).map(reports::write));
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return live.onLoop(() -> reports.status(settings, System.nanoTime()));
  }

  @Override
  public CompletionStage<Measures> measures() {
    return live.onLoop(() -> reports.measures(settings, System.nanoTime()));
  }

  @Override
  public CompletionStage<Convergence> convergence(long timeoutNanos) {
    long deadline = System.nanoTime() + timeoutNanos;
    Supplier<ConvergenceCheck.Standing> standing =
        () -> reports.standing(isPresent(), System.nanoTime());
    ConvergenceCheck check =
        new ConvergenceCheck(new ComparedNodes(loop, leader, links, standing, deadline));
    return new ConvergenceWait(loop, standing, () -> comparisons.call(check::compare), deadline)
        .start();
  }

  @Override
  public CompletionStage<Transition> switchOver(String to, long timeoutNanos) {
    CompletableFuture<Transition> ended = new CompletableFuture<>();
    loop.execute(() -> switchOver(to, timeoutNanos, ended));
    return ended;
  }

  private void switchOver(String to, long timeoutNanos, CompletableFuture<Transition> ended) {
    int follower = reports.isAmbiguous(to) ? -1 : followerOf(to);
    if (follower < 0) {
      ended.complete(new Transition.UnknownTarget(reports.noFollower(to)));
      return;
    }
    String id = links.get(follower).nodeId();
    long now = System.nanoTime();
    live.core()
        .switchOver(
            follower,
            now + timeoutNanos,
            outcome -> {
              live.note();
              ended.complete(moved(outcome, follower, id));
            },
            now);
  }

  private Transition moved(TransitionOutcome outcome, int follower, String id) {
    return switch (outcome.kind()) {
      case DONE ->
          new Transition.Moved(live.identity().id(), id, outcome.epoch(), outcome.pausedNanos());
      case REFUSED -> new Transition.Refused(id + ": " + outcome.reason() + condition(follower));
      case UNKNOWN -> new Transition.TimedOut(id + ": " + outcome.reason() + condition(follower));
    };
  }

  /** What is known about a follower; empty once the leadership has ended. */
  private String condition(int follower) {
    return isPresent() ? "; it " + reports.condition(follower, System.nanoTime()) : "";
  }

  @Override
  public CompletionStage<Members> members() {
    return live.onLoop(() -> reports.members(System.nanoTime()));
  }

  @Override
  public CompletionStage<Transition> changeMembers(
      @Nullable HttpUrl add, @Nullable String remove, long timeoutNanos) {
    CompletableFuture<Transition> ended = new CompletableFuture<>();
    loop.execute(() -> orders.take(add, remove, timeoutNanos, ended));
    return ended;
  }

  private int followerOf(String to) {
    for (int follower = 0; follower < links.size(); follower++) {
      FollowerLink link = links.get(follower);
      if (to.equals(link.nodeId()) || link.url().isSpelled(to)) {
        return follower;
      }
    }
    return -1;
  }

  @Override
  public long defaultTimeoutNanos() {
    return settings.writeTimeoutNanos();
  }
}
