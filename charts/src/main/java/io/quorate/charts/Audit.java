package io.quorate.charts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The verdicts on a store other than Quorate.
 *
 * @param store its name
 * @param notes what limited the checks
 */
public record Audit(
    String store, Verdict latency, Verdict quorum, Verdict agreement, List<String> notes) {
  public Audit {
    notes = List.copyOf(notes);
  }

  /** From the best to the worst. */
  public enum Outcome {
    PASS("Yes"),
    INCONCLUSIVE("Not enough evidence"),
    FAIL("No");

    private final String label;

    Outcome(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /**
   * The answer to one question.
   *
   * @param finding a stable name for scripts, such as {@code waits_for_all}
   * @param summary the finding for people
   */
  public record Verdict(Outcome outcome, String finding, String summary, List<String> evidence) {
    public Verdict {
      evidence = List.copyOf(evidence);
    }

    public String sentence() {
      return outcome.label() + ". " + summary;
    }
  }

  /** Each question with its verdict, in the order in which they are shown. */
  public Map<String, Verdict> byQuestion() {
    Map<String, Verdict> verdicts = new LinkedHashMap<>();
    verdicts.put("Does latency follow the w-th fastest follower?", latency);
    verdicts.put("When a write returns, do at least w followers have it?", quorum);
    verdicts.put("After writes stop, do the replicas agree?", agreement);
    return verdicts;
  }

  /** The worst of the three. */
  public Outcome outcome() {
    return Collections.max(List.of(latency.outcome(), quorum.outcome(), agreement.outcome()));
  }

  /** The verdicts for a terminal. Unless verbose, only failures come with their evidence. */
  public List<String> lines(boolean verbose) {
    List<String> lines = new ArrayList<>();
    byQuestion()
        .forEach(
            (question, verdict) -> {
              lines.add(question);
              lines.add("  " + verdict.sentence());
              if (verbose || verdict.outcome() == Outcome.FAIL) {
                verdict.evidence().forEach(line -> lines.add("  - " + line));
              }
            });
    lines.addAll(notes);
    return lines;
  }
}
