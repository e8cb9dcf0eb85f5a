package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Sweep;
import io.quorate.charts.Timeline;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects what the nodes held once they had settled, and decides whether they agree. */
public final class AgreementCheck {
  /** The writes before a snapshot, which tell the causes of a difference apart. */
  public enum Writes {
    /** One at a time, each after the last has reached the followers. Nothing can be reordered. */
    LONE,
    /** Concurrent, and all to one key. */
    RACING,
    LOAD
  }

  /** The names are the findings in a sweep's file. The first that applies is the main one. */
  private enum Cause {
    OLDER_OVERWRITES_NEWER(
        "An older write has overwritten a newer one: at a quorum at which lone writes reach every follower, concurrent writes to one key leave different values."),
    WRITES_MISSING("Some confirmed writes never reached a node."),
    WRITE_AFTER_REFUSAL_LOST("After a refused write, followers do not apply the next write."),
    DIVERGED(
        "The nodes keep different values of a key. The newer write was either lost or overwritten.");

    private final String summary;

    Cause(String summary) {
      this.summary = summary;
    }
  }

  /** One key that differs. */
  private record Example(Writes writes, String line, Timeline timeline) {}

  private final int followers;
  private final Set<Integer> quorumsThatDeliver = new HashSet<>();
  private final Map<Cause, Example> examples = new EnumMap<>(Cause.class);
  private int compared;
  private int differing;
  private int races;
  private int fewestNodes;
  private boolean unsettled;

  public AgreementCheck(int followers) {
    this.followers = followers;
    fewestNodes = followers + 1;
  }

  /** Adds a final state. A quorum's lone writes must come before its others. */
  public void add(int quorum, Writes writes, Snapshot settled, KeyLog log) {
    if (settled.keys().isEmpty()) {
      return;
    }
    List<String> keys = settled.differing(log);
    compared += settled.keys().size();
    differing += keys.size();
    races += writes == Writes.RACING ? 1 : 0;
    fewestNodes = Math.min(fewestNodes, settled.nodes().size());
    if (writes == Writes.LONE && keys.isEmpty()) {
      quorumsThatDeliver.add(quorum);
    }
    Cause ifStale =
        writes == Writes.RACING && quorumsThatDeliver.contains(quorum)
            ? Cause.OLDER_OVERWRITES_NEWER
            : Cause.DIVERGED;
    for (String key : keys) {
      Cause cause = settled.allHave(key) ? ifStale : Cause.WRITES_MISSING;
      Example known = examples.get(cause);
      // The nodes are read throughout a race, so its timeline shows the most.
      if (known == null || (writes == Writes.RACING && known.writes() != Writes.RACING)) {
        examples.put(
            cause,
            new Example(
                writes,
                "w=" + quorum + ": " + settled.describe(key),
                log.timeline(key, quorum, settled)));
      }
    }
  }

  /** Adds a key whose write, after a refused one, running followers have not applied. */
  public void addLostAfterRefusal(int quorum, String key, Snapshot settled, KeyLog log) {
    compared++;
    differing++;
    examples.putIfAbsent(
        Cause.WRITE_AFTER_REFUSAL_LOST,
        new Example(
            Writes.LONE,
            "w=" + quorum + ": " + settled.describe(key),
            log.timeline(key, quorum, settled)));
  }

  public boolean hasFailed() {
    return differing > 0;
  }

  /** Records that the nodes differed, but were still changing. */
  public void addUnsettled() {
    unsettled = true;
  }

  public Audit.Verdict judge() {
    if (hasFailed()) {
      return failure();
    }
    if (unsettled) {
      return Audit.Verdict.open(
          "not_settled",
          "The replicas differed, but were still changing. Raise settle in the target file.");
    }
    if (fewestNodes <= followers) {
      return Audit.Verdict.open(
          "followers_unreachable",
          fewestNodes < 2
              ? "No follower could be compared with the leader."
              : "Only "
                  + fewestNodes
                  + " of "
                  + (followers + 1)
                  + " nodes could be read. Those agree.");
    }
    if (races == 0) {
      return Audit.Verdict.open(
          "too_few_writes", "No concurrent writes to one key were confirmed.");
    }
    return new Audit.Verdict(
        Audit.Outcome.PASS,
        "converged",
        "All " + fewestNodes + " nodes hold the same values.",
        List.of(
            Numbers.count(compared, "key")
                + " compared, including "
                + races
                + " that several clients wrote at the same moment."));
  }

  private Audit.Verdict failure() {
    List<Cause> causes =
        examples.keySet().stream()
            .filter(cause -> cause != Cause.DIVERGED || examples.size() == 1)
            .toList();
    List<String> findings = causes.stream().map(EnumNames::of).toList();
    List<Example> shown =
        causes.stream().map(cause -> Objects.requireNonNull(examples.get(cause))).toList();
    return new Audit.Verdict(
            Audit.Outcome.FAIL,
            findings.get(0),
            "They differ on "
                + differing
                + " of "
                + Numbers.count(compared, "key")
                + ". "
                + causes.stream().map(cause -> cause.summary).collect(Collectors.joining(" ")),
            shown.stream().map(Example::line).toList())
        .withCauses(findings)
        .withRemedy(Remedies.of(findings))
        .withTimeline(shown.get(0).timeline());
  }

  /** The verdict in the form that every sweep has; null if it is inconclusive. */
  public Sweep.@Nullable Proof proof() {
    Audit.Verdict verdict = judge();
    return verdict.outcome() == Audit.Outcome.INCONCLUSIVE
        ? null
        : new Sweep.Proof(
            differing == 0,
            fewestNodes,
            compared,
            null,
            differing == 0 ? List.of() : verdict.evidence());
  }
}
