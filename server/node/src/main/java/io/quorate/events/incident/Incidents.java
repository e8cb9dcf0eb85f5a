package io.quorate.events.incident;

import io.quorate.events.AdminOperation;
import io.quorate.events.Detail;
import io.quorate.events.DurationText;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import io.quorate.replication.api.HealthProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Puts each event into exactly one incident. Elections are assembled first, and become part of an
 * administrative act only as a whole. So a failover right after a request keeps its own line.
 */
public final class Incidents {

  /** The problems that an outage explains. */
  private static final Set<HealthProblem.Kind> OUTAGE_PROBLEMS =
      Set.of(
          HealthProblem.Kind.NO_LEADER,
          HealthProblem.Kind.LEASE_EXPIRED,
          HealthProblem.Kind.TOO_FEW_FOLLOWERS,
          HealthProblem.Kind.TOO_FEW_ZONES,
          HealthProblem.Kind.FOLLOWERS_LAG,
          HealthProblem.Kind.NOT_FOLLOWING,
          HealthProblem.Kind.WRITES_STALLED);

  private final Map<String, String> idsByAddress;
  private final LeaderChanges changes;
  private final List<Act> acts = new ArrayList<>();
  private final Map<NodeTrouble, String> troubles = new LinkedHashMap<>();
  private final Map<String, NodeTrouble> latestTroubles = new HashMap<>();
  private final List<Steps> problems = new ArrayList<>();

  /** Where the start of each unresolved problem went, by its node and kind. */
  private final Map<List<String>, Steps> unresolved = new HashMap<>();

  private final List<Incident> incidents = new ArrayList<>();

  private Incidents(List<RecordedEvent> events, Map<String, String> idsByAddress) {
    this.idsByAddress = idsByAddress;
    this.changes = new LeaderChanges(events);
  }

  /**
   * The incidents, oldest first.
   *
   * @param events of all nodes, in the order of time
   * @param idsByAddress the present members, by host and port
   */
  public static List<Incident> of(List<RecordedEvent> events, Map<String, String> idsByAddress) {
    var incidents = new Incidents(events, idsByAddress);
    events.forEach(incidents::addRequest);
    events.forEach(incidents::add);
    return incidents.finish();
  }

  private void addRequest(RecordedEvent recorded) {
    if (recorded.event().is(EventKind.ADMIN_STARTED)) {
      acts.add(new Act(recorded));
    } else if (recorded.event().is(EventKind.ADMIN_ENDED)) {
      acts.stream()
          .filter(act -> act.isEndedBy(recorded))
          .reduce((earlier, later) -> later)
          .ifPresentOrElse(act -> act.end(recorded), () -> acts.add(new Act(recorded)));
    }
  }

  private void add(RecordedEvent recorded) {
    Event event = recorded.event();
    NodeTrouble latest = latestTroubles.get(recorded.node());
    if (latest != null && event.is(EventKind.ELECTION_WON)) {
      latest.onElected();
    } else if (latest != null && event.is(EventKind.FOLLOWING)) {
      latest.onFollowing();
    }
    if (changes.contains(recorded)) {
      return;
    }
    EventKind kind = Stream.of(EventKind.values()).filter(event::is).findFirst().orElse(null);
    if (kind == null) {
      addAlone("other", recorded);
      return;
    }
    long millis = recorded.timeMillis();
    long epoch = event.number(Detail.EPOCH);
    switch (kind) {
      case ADMIN_STARTED, ADMIN_ENDED, OUTAGE -> {}
      case STARTED -> addTo(changes.foundedBy(recorded.node(), millis), recorded);
      case VOTE -> addTo(changes.beginning(epoch).or(() -> changes.around(millis)), recorded);
      case STEPPED_DOWN -> addTo(changes.ending(epoch).or(() -> changes.around(millis)), recorded);
      case LEADER_LOST -> addTo(changes.around(millis), recorded);
      case ELECTION_STARTED, ELECTION_BLOCKED, ELECTION_FAILED, ELECTION_WON, SWITCHOVER ->
          addCandidacy(recorded);
      case FOLLOWING -> addRecovery(recorded.node(), changes.beginning(epoch), recorded);
      case FOLLOWER_UP -> addRecovery(followerOf(event), changes.near(millis), recorded);
      case PAUSED -> addPause(recorded);
      case FOLLOWER_DOWN, FOLLOWER_LAGGING, FOLLOWER_REVERTED ->
          addTrouble(followerOf(event), recorded);
      case MEMBER_CHANGED -> addMemberChange(recorded);
      case SETTING_CHANGED -> addSettingChange(recorded);
      case PROBLEM, PROBLEM_RESOLVED -> addProblem(recorded);
      case PREFIX_DELETED -> addAlone("prefix_delete", recorded);
      case UNOBSERVED -> addAlone("unobserved", recorded);
      case WRITE -> addAlone("other", recorded);
    }
  }

  /** A leader knows a follower that has never responded only by its address. */
  private String idOf(String name) {
    return idsByAddress.getOrDefault(name, name);
  }

  private String followerOf(Event event) {
    return idOf(event.text(Detail.FOLLOWER));
  }

  /** An event that belongs to no change of the leader concerns only its own node. */
  private void addTo(Optional<LeaderChange> change, RecordedEvent recorded) {
    change.ifPresentOrElse(
        found -> found.steps.add(recorded), () -> addTrouble(recorded.node(), recorded));
  }

  /** A node that restarts or resumes may start an election although the cluster has a leader. */
  private void addCandidacy(RecordedEvent recorded) {
    Optional<LeaderChange> change = changes.around(recorded.timeMillis());
    if (change.isEmpty() && troubleOf(recorded.node(), recorded).isEmpty()) {
      change = changes.near(recorded.lastMillis());
    }
    addTo(change, recorded);
  }

  /** A pause explains an outage that begins with it and ends without an election. */
  private void addPause(RecordedEvent recorded) {
    long beganMillis = recorded.timeMillis() - recorded.event().number(Detail.DURATION_MS);
    boolean isKnownTrouble =
        troubleOf(recorded.node(), recorded).filter(NodeTrouble::isOpen).isPresent();
    addTo(
        changes.around(beganMillis).filter(change -> !change.hasElection() && !isKnownTrouble),
        recorded);
  }

  private void addRecovery(String node, Optional<LeaderChange> change, RecordedEvent recorded) {
    if (troubleOf(node, recorded).isEmpty() && change.isPresent()) {
      change.get().steps.add(recorded);
    } else {
      addTrouble(node, recorded);
    }
  }

  private Optional<NodeTrouble> troubleOf(String node, RecordedEvent recorded) {
    return Optional.ofNullable(latestTroubles.get(node))
        .filter(trouble -> trouble.lastsUntil(recorded.timeMillis()));
  }

  private void addTrouble(String node, RecordedEvent recorded) {
    NodeTrouble trouble = troubleOf(node, recorded).orElseGet(() -> new NodeTrouble(node));
    troubles.put(trouble, node);
    latestTroubles.put(node, trouble);
    trouble.add(recorded);
  }

  private Optional<Act> actAt(long millis, Predicate<Act> fits) {
    return Steps.nearest(
        acts.stream().filter(fits).toList(), act -> act.distance(millis), Act.TOLERANCE_MILLIS);
  }

  private void addMemberChange(RecordedEvent recorded) {
    String member = recorded.event().text(Detail.MEMBER);
    if (recorded.event().isRemoval()) {
      troubleOf(idOf(member), recorded).ifPresent(NodeTrouble::onRemoved);
    }
    actAt(recorded.timeMillis(), act -> act.is(AdminOperation.MEMBERS))
        .or(() -> acts.stream().filter(Act::hasLearner).findFirst())
        .ifPresentOrElse(act -> act.steps.add(recorded), () -> acts.add(new Act(recorded)));
  }

  /** An automatic quorum also changes with the members. */
  private void addSettingChange(RecordedEvent recorded) {
    String text = recorded.event().text() + "; no reporting node remembers a request for this";
    var alone =
        new Incident(
            AdminOperation.SETTINGS.label(),
            recorded.node(),
            text,
            false,
            false,
            List.of(recorded));
    actAt(
            recorded.timeMillis(),
            act -> act.is(AdminOperation.SETTINGS) || act.is(AdminOperation.MEMBERS))
        .ifPresentOrElse(act -> act.steps.add(recorded), () -> incidents.add(alone));
  }

  private void addProblem(RecordedEvent recorded) {
    List<String> problem = List.of(recorded.node(), recorded.event().text(Detail.PROBLEM));
    Steps steps = unresolved.remove(problem);
    if (steps == null) {
      steps = explanationOf(recorded).orElseGet(this::newProblem);
    }
    steps.add(recorded);
    if (recorded.event().is(EventKind.PROBLEM)) {
      unresolved.put(problem, steps);
    }
  }

  private Steps newProblem() {
    var steps = new Steps();
    problems.add(steps);
    return steps;
  }

  private Optional<Steps> explanationOf(RecordedEvent recorded) {
    HealthProblem.Kind problem =
        recorded.event().constant(Detail.PROBLEM, HealthProblem.Kind.class).orElse(null);
    if (problem == HealthProblem.Kind.FOLLOWER_UNAVAILABLE) {
      return troubles.keySet().stream()
          .filter(NodeTrouble::isOpen)
          .findFirst()
          .map(trouble -> trouble.steps);
    }
    if (problem == null || !OUTAGE_PROBLEMS.contains(problem)) {
      return Optional.empty();
    }
    return Optional.ofNullable(latestTroubles.get(recorded.node()))
        .filter(NodeTrouble::awaitsFirstLeader)
        .map(trouble -> trouble.steps)
        .or(() -> changes.around(recorded.timeMillis()).map(change -> change.steps));
  }

  private void addAlone(String kind, RecordedEvent recorded) {
    Event event = recorded.event();
    incidents.add(
        new Incident(
            kind, recorded.node(), event.text(), event.warning(), false, List.of(recorded)));
  }

  private List<Incident> finish() {
    for (LeaderChange change : changes.all()) {
      actAt(change.decidedMillis(), change::mayResultFrom)
          .ifPresentOrElse(act -> act.absorb(change), () -> incidents.add(change.toIncident()));
    }
    acts.forEach(act -> incidents.add(act.toIncident()));
    troubles.forEach(
        (trouble, node) -> incidents.add(trouble.toIncident(idsByAddress.containsValue(node))));
    problems.forEach(steps -> incidents.add(problemIncident(steps)));
    incidents.sort(Comparator.comparingLong(Incident::timeMillis));
    return incidents;
  }

  private static Incident problemIncident(Steps steps) {
    RecordedEvent first = steps.all().get(0);
    RecordedEvent last = steps.all().get(steps.all().size() - 1);
    String text = first.node() + ": " + first.event().text();
    if (steps.all().size() > 1) {
      text += " (resolved after " + DurationText.of(last.timeMillis() - first.timeMillis()) + ")";
    }
    return new Incident(
        "problem",
        first.node(),
        text,
        first.event().warning(),
        last.event().is(EventKind.PROBLEM),
        steps.all());
  }
}
