package io.quorate.replication;

import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Identity;
import io.quorate.cluster.Settings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.FollowerView;
import io.quorate.core.view.LeaderLoad;
import io.quorate.core.view.LeaderStatus;
import io.quorate.core.view.WriteView;
import io.quorate.peer.format.Formats;
import io.quorate.peer.link.FollowerLink;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.LeaderReplica.Members;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.NodeStatus.FollowerStatus;
import io.quorate.replication.api.NodeStatus.HeldBack;
import io.quorate.replication.api.NodeStatus.QuorumCompletions;
import io.quorate.replication.api.NodeStatus.QuorumCompletions.Completed;
import io.quorate.replication.api.Role;
import io.quorate.replication.api.WriteReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Builds a leader's reports about itself, its followers and its writes. Reads the core, so only the
 * leader's loop may call.
 */
final class LeaderReports {

  /** A disconnected follower is down after this much silence, even if no request has failed yet. */
  private static final long MAX_SILENCE_MILLIS = 1_500;

  /** Load alone can make a healthy follower fall behind. */
  private static final String CATCHING_UP_REMEDY =
      "that node makes progress; if this lasts, reduce the load, or check its network and disk";

  /** Load alone can saturate a sound disk, and removing its node would not help. */
  private static final String SLOW_DISK_REMEDY =
      "reduce the load; if the disk stays slow, check it and what else uses it";

  private static final String STARTING_REMEDY =
      "wait for that node; its /v1/status shows the progress";

  private final long startNanos = System.nanoTime();
  private final NodeDriver driver;
  private final Identity identity;
  private final LeaderHandle leader;
  private final List<FollowerLink> links;
  private final VersionTimes versionTimes = new VersionTimes();
  private final FollowerEvents followerEvents;

  /**
   * Reports on one leadership, even after it has ended.
   *
   * @param links that leadership's links, in the order of the followers
   */
  LeaderReports(NodeDriver driver, LeaderHandle leader, List<FollowerLink> links) {
    this.driver = driver;
    this.identity = driver.identity();
    this.leader = leader;
    this.links = links;
    this.followerEvents = new FollowerEvents(driver.recorder().log());
  }

  NodeStatus status(LeaderFacade role, long nowNanos) {
    if (driver.isLeader(leader)) {
      role.refresh(nowNanos);
    }
    Settings settings = role.settings();
    FaultTolerance tolerance = leader.faultTolerance(nowNanos);
    return new NodeStatus(
        identity.id(),
        driver.core().zone(),
        Role.LEADER,
        leader.leadership().epoch(),
        identity.id(),
        advertiseUrl(),
        identity.incarnationHex(),
        identity.transport(),
        leader.lastVersion(),
        leader.lastVersion(),
        leader.confirmedVersion(),
        heldBack(leader.writes().status().heldBackBy()),
        settings.writeQuorum(),
        settings.minDelayNanos(),
        settings.maxDelayNanos(),
        leader.store().keys(),
        leader.store().tombstones(),
        identity.uptimeMillis(),
        driver.watches().size(),
        driver.core().arrivals().counts(),
        completions(),
        followers(nowNanos),
        driver.persistence().status(),
        driver.electionStatus(
            readLeaseLeftNanos(nowNanos),
            role.readLeaseState().isServing(),
            tolerance.spareForElection(),
            tolerance),
        driver.health().of(role, nowNanos));
  }

  /** A learner that is catching up is no problem, because no quorum counts on it. */
  List<HealthProblem> followerProblems(long nowNanos) {
    List<HealthProblem> problems = new ArrayList<>();
    List<FollowerView> views = leader.followers().views(nowNanos);
    for (int follower = 0; follower < views.size(); follower++) {
      FollowerView view = views.get(follower);
      FollowerLink link = links.get(follower);
      String problem = failure(view, link, nowNanos);
      if (problem != null) {
        HealthProblem failed = unavailable(link, problem);
        problems.add(link.isStarting() ? failed.withRemedy(STARTING_REMEDY) : failed);
      } else if (leader.targets().diskSpeed(follower).isSlow()) {
        problems.add(unavailable(link, "has a slow disk").withRemedy(SLOW_DISK_REMEDY));
      } else if (view.state() != FollowerState.STREAMING && !view.learner()) {
        HealthProblem behind = unavailable(link, "has not caught up");
        problems.add(view.progressing() ? behind.withRemedy(CATCHING_UP_REMEDY) : behind);
      }
    }
    if (leader.lacksOnlyLaggingFollowers(nowNanos)
        || driver.core().clients().isCongested(nowNanos)) {
      problems.add(
          HealthProblem.Kind.FOLLOWERS_LAG.warning(
              "the followers lag behind the clients, so writes wait"));
    }
    return problems;
  }

  private static HealthProblem unavailable(FollowerLink link, String problem) {
    return HealthProblem.Kind.FOLLOWER_UNAVAILABLE
        .because(link.nodeId() + " " + problem)
        .withFollower(link.nodeId());
  }

  /** Records the followers that have come, begun to lag or gone since the previous call. */
  void recordFollowers(long nowNanos) {
    List<FollowerView> views = leader.followers().views(nowNanos);
    for (int follower = 0; follower < views.size(); follower++) {
      FollowerView view = views.get(follower);
      FollowerLink link = links.get(follower);
      String name =
          view.lastContactNanos() == null
              ? driver.knownMembers().at(link.url().toString()).id()
              : link.nodeId();
      if (driver.isDurable()) { // in memory, every restart empties a follower
        followerEvents.observeRegression(follower, name, leader.followers().regression(follower));
      }
      followerEvents.observeStarting(follower, link.isStarting());
      followerEvents.observe(
          follower, name, view, view.connected() ? null : failure(view, link, nowNanos), nowNanos);
    }
  }

  private @Nullable String failure(FollowerView view, FollowerLink link, long nowNanos) {
    String problem = problem(view, link);
    return problem == null && downMillis(view, link, nowNanos) != null
        ? "does not respond"
        : problem;
  }

  boolean isStoreStillFull() {
    return leader.writes().isStoreStillFull();
  }

  LeaderLoad load() {
    return leader.writes().status().load();
  }

  long confirmationLagNanos(long nowNanos) {
    return versionTimes.lagNanos(leader.confirmedVersion(), nowNanos);
  }

  /** Null when confirmed reads need no read lease. */
  private @Nullable Long readLeaseLeftNanos(long nowNanos) {
    long until = leader.contact().readableUntilNanos();
    if (until == Long.MAX_VALUE) {
      return null;
    }
    return until == Long.MIN_VALUE ? 0 : Math.max(0, until - nowNanos);
  }

  private List<QuorumCompletions> completions() {
    List<QuorumCompletions> completions = new ArrayList<>();
    for (int required = 1; required <= links.size(); required++) {
      List<Completed> followers = new ArrayList<>();
      for (int follower = 0; follower < links.size(); follower++) {
        followers.add(
            new Completed(
                links.get(follower).nodeId(), leader.writes().completions(required, follower)));
      }
      QuorumCompletions quorumCompletions = new QuorumCompletions(required, followers);
      if (quorumCompletions.writes() > 0) {
        completions.add(quorumCompletions);
      }
    }
    return completions;
  }

  /** Samples the newest version, for the lag metrics. Call this at every tick. */
  void sampleVersions(long nowNanos) {
    long through = Math.min(leader.confirmedVersion(), leader.writes().status().minAcknowledged());
    versionTimes.sample(leader.lastVersion(), through, nowNanos);
  }

  Measures measures(LeaderFacade role, long nowNanos) {
    List<Measures.OfFollower> followers = new ArrayList<>();
    for (FollowerView view : leader.followers().views(nowNanos)) {
      FollowerLink link = links.get(followers.size());
      followers.add(
          new Measures.OfFollower(
              link.url().authority(),
              view.connected(),
              versionTimes.lagNanos(view.acknowledgedVersion(), nowNanos),
              link.roundTrips()));
    }
    Measures.OfLeader ofLeader =
        new Measures.OfLeader(
            load(),
            driver.core().clients().queuedWrites(),
            confirmationLagNanos(nowNanos),
            followers);
    return new Measures(status(role, nowNanos), driver.persistence().measures(), ofLeader);
  }

  private static @Nullable HeldBack heldBack(LeaderStatus.@Nullable Pending write) {
    return write == null
        ? null
        : new HeldBack(
            write.last().epoch(), write.version(), write.required(), write.acknowledgements());
  }

  private List<FollowerStatus> followers(long nowNanos) {
    List<FollowerStatus> followers = new ArrayList<>();
    for (FollowerView view : leader.followers().views(nowNanos)) {
      FollowerLink link = links.get(followers.size());
      Long contactNanos = view.lastContactNanos();
      followers.add(
          new FollowerStatus(
              link.nodeId(),
              link.url().toString(),
              link.advertiseUrl(),
              leader.zones().of(followers.size()),
              view.state().name().toLowerCase(Locale.ROOT),
              view.acknowledgedVersion(),
              view.lag(),
              view.inFlight(),
              contactNanos == null ? null : TimeUnit.NANOSECONDS.toMillis(nowNanos - contactNanos),
              downMillis(view, link, nowNanos),
              link.isStarting(),
              problem(view, link),
              link.delay().error(),
              link.roundTrip(),
              link.networkRoundTripNanos(),
              link.sentBytes(),
              contactNanos == null ? null : (Integer) Formats.CURRENT,
              view.learner()));
    }
    return followers;
  }

  private @Nullable Long downMillis(FollowerView view, FollowerLink link, long nowNanos) {
    long sinceNanos = Objects.requireNonNullElse(view.lastContactNanos(), startNanos);
    long millis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - sinceNanos));
    boolean silent = link.failure() != null || millis > MAX_SILENCE_MILLIS;
    return silent && !link.isStarting() && !view.connected() && view.problem() == null
        ? millis
        : null;
  }

  private @Nullable String problem(FollowerView view, FollowerLink link) {
    String problem =
        view.problem() == null || link.isStarting() ? link.failure() : view.unexpectedProblem();
    return problem == null && isAmbiguous(link.nodeId())
        ? "shares its NODE_ID with another node: give each its own"
        : problem;
  }

  /** Whether several nodes have this id. */
  boolean isAmbiguous(String id) {
    return links.stream().filter(link -> link.nodeId().equals(id)).count()
        > (id.equals(identity.id()) ? 0 : 1);
  }

  /** The cluster's members. */
  Members members(long nowNanos) {
    List<Members.Member> nodes = new ArrayList<>();
    nodes.add(new Members.Member(identity.id(), ownUrl(), Members.MemberRole.LEADER));
    for (FollowerView view : leader.followers().views(nowNanos)) {
      FollowerLink link = links.get(nodes.size() - 1);
      Members.MemberRole role =
          view.learner() ? Members.MemberRole.LEARNER : Members.MemberRole.FOLLOWER;
      nodes.add(new Members.Member(link.nodeId(), link.url().toString(), role));
    }
    return new Members(leader.leadership().epoch(), nodes);
  }

  private String advertiseUrl() {
    return identity.advertiseUrl(driver.core().state().membership());
  }

  private String ownUrl() {
    Membership members = driver.core().state().membership();
    return members == null || members.isRemoved()
        ? identity.clientUrl()
        : members.urls().get(members.self());
  }

  /** The peer URL of the member with this id or URL; null if there is none. */
  @Nullable String urlOf(String name) {
    if (isAmbiguous(name)) {
      return null;
    }
    if (name.equals(identity.id()) || HttpUrl.areSame(name, ownUrl())) {
      return ownUrl();
    }
    int follower = followerOf(name);
    return follower < 0 ? null : links.get(follower).url().toString();
  }

  /** The index of the follower with this id or URL, or -1. */
  int followerOf(String name) {
    for (int follower = 0; follower < links.size(); follower++) {
      FollowerLink link = links.get(follower);
      if (name.equals(link.nodeId()) || link.url().matches(name)) {
        return follower;
      }
    }
    return -1;
  }

  /** The error message for a name that identifies no single member. */
  String unknownMemberMessage(String name) {
    if (isAmbiguous(name)) {
      return "several nodes have this NODE_ID; name the node by its URL";
    }
    return withValidNames("no node of this cluster has this id or URL");
  }

  /** The error message for a name that identifies no single follower. */
  String unknownFollowerMessage(String name) {
    boolean itself =
        name.equals(identity.id())
            || HttpUrl.areSame(name, identity.clientUrl())
            || HttpUrl.areSame(name, ownUrl());
    if (isAmbiguous(name)) {
      return "several nodes have this NODE_ID; name the follower by its URL";
    }
    return withValidNames(itself ? "this node leads already" : "no follower has this id or URL");
  }

  private String withValidNames(String reason) {
    List<String> ids = links.stream().map(FollowerLink::nodeId).toList();
    return reason
        + (ids.isEmpty()
            ? "; this leader has no followers"
            : "; choose " + String.join(" or ", ids));
  }

  /** Why a follower cannot become the leader, worded to follow the follower's name. */
  String describeFollower(int follower, long nowNanos) {
    FollowerView view = leader.followers().views(nowNanos).get(follower);
    String problem = problem(view, links.get(follower));
    if (!view.connected()) {
      return "is not connected" + (problem == null ? "" : " and " + problem);
    }
    return view.lag() > 0 ? "is " + view.lag() + " versions behind" : "has caught up";
  }

  WriteReport write(WriteView write) {
    Mutation mutation = write.mutation();
    List<WriteReport.Holder> holders = new ArrayList<>();
    for (int follower = 0; follower < links.size(); follower++) {
      holders.add(
          new WriteReport.Holder(
              links.get(follower).nodeId(),
              leader.followers().hasAcknowledged(follower, mutation.version())));
    }
    return new WriteReport(
        mutation.epoch(),
        mutation.version(),
        mutation.key(),
        write.required(),
        write.confirmed(),
        holders);
  }
}
