package io.quorate.checker.verdict;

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
  private record Loss(boolean overwrite, String line, Timeline timeline) {}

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
      lost++;
      findings.add(log.wasWritten(key, leader.get(key)) ? "overwrites_lost" : "writes_lost");
      if (first == null) {
        first =
            new Loss(
                log.wasWritten(key, leader.get(key)),
                "w="
                    + quorum
                    + ": the leader confirmed "
                    + log.lastSent(key)
                    + ", but "
                    + settled.describe(key),
                log.timeline(key, quorum, settled));
      }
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
                  + (first.overwrite()
                      ? ". A key kept its old value, although a later write was confirmed."
                      : ". A key is missing, or has a value that was never written to it."),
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
