package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.charts.Timeline;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the leader with what it has confirmed. {@link AgreementCheck} compares the followers
 * with the leader, and so cannot see a write that all nodes have lost.
 */
public final class RetentionCheck {
  private record Loss(String summary, String line, Timeline timeline) {}

  private final Set<String> findings = new LinkedHashSet<>();
  private int compared;
  private int overwritten;
  private int lost;
  private @Nullable Loss first;

  /** Adds a final state. */
  public void add(int quorum, Snapshot settled, KeyLog log) {
    Map<String, String> leader = settled.nodes().get(Snapshot.LEADER);
    if (leader == null) {
      return;
    }
    compared += settled.keys().size();
    overwritten += (int) settled.keys().stream().filter(log::wasOverwritten).count();
    for (String key : settled.lost(log)) {
      boolean overwrite = log.wasWritten(key, leader.get(key));
      addLoss(
          overwrite ? "overwrites_lost" : "writes_lost",
          overwrite
              ? "A key kept its old value, although a later write was confirmed."
              : "A key is missing, or has a value that was never written to it.",
          settled.contradiction(key, quorum, log),
          log.timeline(key, quorum, settled));
    }
  }

  /** Adds a key whose confirmed value some nodes have lost through an unconfirmed write. */
  void addErased(int quorum, String key, Snapshot state, KeyLog log) {
    compared++;
    addLoss(
        "refusal_erases_value",
        "A write that was not confirmed took away the confirmed value before it.",
        state.contradiction(key, quorum, log),
        log.timeline(key, quorum, state.nodes().keySet(), state.erased(key, log)::contains));
  }

  private void addLoss(String finding, String summary, String line, Timeline timeline) {
    lost++;
    findings.add(finding);
    if (first == null) {
      first = new Loss(summary, line, timeline);
    }
  }

  public Audit.Verdict judge() {
    if (first != null) {
      return new Audit.Verdict(
              Audit.Outcome.FAIL,
              findings.iterator().next(),
              "It has lost a confirmed write on "
                  + lost
                  + " of "
                  + Numbers.count(compared, "key")
                  + ". "
                  + first.summary(),
              List.of(first.line()))
          .withCauses(findings)
          .withRemedy(Remedies.of(findings))
          .withTimeline(first.timeline());
    }
    return overwritten == 0
        ? Audit.Verdict.open("too_few_writes", "No confirmed overwrite could be checked.")
        : new Audit.Verdict(
            Audit.Outcome.PASS,
            "writes_kept",
            "It has the right value of "
                + Numbers.count(compared, "key")
                + ", of which "
                + overwritten
                + " were overwritten.",
            List.of());
  }
}
