package io.quorate.charts;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quorate.charts.json.MayBeAbsent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts on a store other than Quorate. A verdict is null if its question was not examined.
 *
 * @param store its name
 * @param notes what limited the checks
 * @param notChecked what was left out, each with its reason
 * @param advisory the questions that the user chose not to count
 * @param advisoryFindings the single findings that the user chose not to count
 * @param loneWrites what the verdict on latency rests on
 * @param setup how the store was addressed, and what was guessed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Audit(
    String store,
    Verdict latency,
    Verdict quorum,
    Verdict agreement,
    @MayBeAbsent @Nullable Verdict retention,
    @MayBeAbsent @Nullable Verdict concurrency,
    @MayBeAbsent @Nullable Verdict stability,
    @MayBeAbsent @Nullable Verdict followerWrites,
    @MayBeAbsent @Nullable Verdict outage,
    @MayBeAbsent @Nullable Verdict catchUp,
    @MayBeAbsent @Nullable Verdict deletes,
    List<String> notes,
    @MayBeAbsent List<String> notChecked,
    @MayBeAbsent List<Question> advisory,
    @MayBeAbsent List<String> advisoryFindings,
    @MayBeAbsent List<LoneWrites> loneWrites,
    @MayBeAbsent List<String> setup) {
  public Audit {
    notes = List.copyOf(notes);
    notChecked = List.copyOf(notChecked);
    advisory = List.copyOf(advisory);
    advisoryFindings = List.copyOf(advisoryFindings);
    loneWrites = List.copyOf(loneWrites);
    setup = List.copyOf(setup);
  }

  /** The writes that went to the idle store one at a time, at one quorum. */
  public record LoneWrites(
      int quorum, double meanMs, double predictedMs, List<Double> latenciesMs) {}

  /** The verdicts must include the first three questions. */
  public static Audit of(
      String store,
      Map<Question, Verdict> verdicts,
      List<String> notes,
      List<String> notChecked,
      List<LoneWrites> loneWrites,
      List<String> setup) {
    return new Audit(
        store,
        Objects.requireNonNull(verdicts.get(Question.LATENCY)),
        Objects.requireNonNull(verdicts.get(Question.QUORUM)),
        Objects.requireNonNull(verdicts.get(Question.AGREEMENT)),
        verdicts.get(Question.RETENTION),
        verdicts.get(Question.CONCURRENCY),
        verdicts.get(Question.STABILITY),
        verdicts.get(Question.FOLLOWER_WRITES),
        verdicts.get(Question.OUTAGE),
        verdicts.get(Question.CATCH_UP),
        verdicts.get(Question.DELETES),
        notes,
        notChecked,
        List.of(),
        List.of(),
        loneWrites,
        setup);
  }

  /** In the order of the class table. The names are the fields in a sweep's file. */
  public enum Question {
    LATENCY("Does latency follow the w-th fastest follower?"),
    QUORUM("When a write returns, do at least w followers have it?"),
    AGREEMENT("After writes stop, do the replicas agree?"),
    RETENTION("Does the leader keep the last confirmed write of each key?"),
    CONCURRENCY("Does it serve clients concurrently?"),
    STABILITY("Does it stay up and confirm writes?"),
    FOLLOWER_WRITES("Do followers refuse clients' writes?"),
    OUTAGE(
        "With one follower stopped, does it confirm exactly the writes that reach their quorum?"),
    CATCH_UP("Does a restarted follower catch up?"),
    DELETES("Does a confirmed delete remove the key from all nodes?");

    private final String text;

    Question(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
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
   * @param otherFindings further causes of the same failure
   * @param summary the finding for people
   * @param remedy the usual causes, and what to change
   * @param timeline one key that shows the fault
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Verdict(
      Outcome outcome,
      String finding,
      @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> otherFindings,
      String summary,
      List<String> evidence,
      @MayBeAbsent @Nullable String remedy,
      @MayBeAbsent @Nullable Timeline timeline) {
    public Verdict {
      otherFindings = List.copyOf(otherFindings);
      evidence = List.copyOf(evidence);
    }

    public Verdict(Outcome outcome, String finding, String summary, List<String> evidence) {
      this(outcome, finding, List.of(), summary, evidence, null, null);
    }

    /** An inconclusive verdict without evidence. */
    public static Verdict open(String finding, String summary) {
      return new Verdict(Outcome.INCONCLUSIVE, finding, summary, List.of());
    }

    public Verdict withRemedy(@Nullable String text) {
      return new Verdict(outcome, finding, otherFindings, summary, evidence, text, timeline);
    }

    public Verdict withTimeline(Timeline key) {
      return new Verdict(outcome, finding, otherFindings, summary, evidence, remedy, key);
    }

    /** Adds those of the causes that are not the main finding. */
    public Verdict withCauses(Collection<String> causes) {
      List<String> others = causes.stream().filter(cause -> !cause.equals(finding)).toList();
      return new Verdict(outcome, finding, others, summary, evidence, remedy, timeline);
    }

    /** The main finding, then the others. */
    public List<String> findings() {
      return Stream.concat(Stream.of(finding), otherFindings.stream()).toList();
    }

    public String sentence() {
      return outcome.label() + ". " + summary;
    }
  }

  /** Each question that was examined, with its verdict. */
  public Map<Question, Verdict> byQuestion() {
    Map<Question, Verdict> verdicts = new EnumMap<>(Question.class);
    for (Question question : Question.values()) {
      Verdict verdict =
          switch (question) {
            case LATENCY -> latency;
            case QUORUM -> quorum;
            case AGREEMENT -> agreement;
            case RETENTION -> retention;
            case CONCURRENCY -> concurrency;
            case STABILITY -> stability;
            case FOLLOWER_WRITES -> followerWrites;
            case OUTAGE -> outage;
            case CATCH_UP -> catchUp;
            case DELETES -> deletes;
          };
      if (verdict != null) {
        verdicts.put(question, verdict);
      }
    }
    return verdicts;
  }

  /** Whether the question's verdict counts. The assignment does not require catching up. */
  public boolean counts(Question question) {
    Verdict verdict = byQuestion().get(question);
    return question != Question.CATCH_UP
        && !advisory.contains(question)
        && (verdict == null || !advisoryFindings.containsAll(verdict.findings()));
  }

  public String heading(Question question) {
    return question.text() + (counts(question) ? "" : " (Advice only)");
  }

  /** The worst of the verdicts that count. */
  public Outcome outcome() {
    return byQuestion().entrySet().stream()
        .filter(each -> counts(each.getKey()))
        .map(each -> each.getValue().outcome())
        .max(Comparator.naturalOrder())
        .orElse(Outcome.INCONCLUSIVE);
  }

  /** The overall outcome, and how many verdicts it follows from. */
  public String headline() {
    List<Outcome> counted =
        byQuestion().entrySet().stream()
            .filter(each -> counts(each.getKey()))
            .map(each -> each.getValue().outcome())
            .toList();
    Outcome overall = outcome();
    String checks =
        Collections.frequency(counted, overall) + " of " + Numbers.count(counted.size(), "check");
    return switch (overall) {
      case PASS -> "Pass: the store passed " + checks + ".";
      case INCONCLUSIVE -> "Inconclusive: evidence is lacking for " + checks + ".";
      case FAIL -> "Fail: the store failed " + checks + ".";
    };
  }

  /** As {@link #byQuestion}, but the verdicts that count come first, from the worst to the best. */
  public List<Map.Entry<Question, Verdict>> worstFirst() {
    Comparator<Map.Entry<Question, Verdict>> order =
        Comparator.comparing(each -> !counts(each.getKey()));
    return byQuestion().entrySet().stream()
        .sorted(order.thenComparing(each -> each.getValue().outcome(), Comparator.reverseOrder()))
        .toList();
  }

  /** The verdicts for a terminal. Unless verbose, only failures come with their evidence. */
  public List<String> lines(boolean verbose) {
    List<String> lines = new ArrayList<>(List.of(headline()));
    for (Map.Entry<Question, Verdict> each : worstFirst()) {
      Verdict verdict = each.getValue();
      lines.add(heading(each.getKey()));
      lines.add("  " + verdict.sentence());
      if (verdict.remedy() != null) {
        lines.add("  " + verdict.remedy());
      }
      if (verbose || verdict.outcome() == Outcome.FAIL) {
        verdict.evidence().forEach(line -> lines.add("  - " + line));
      }
    }
    lines.addAll(notes);
    if (!notChecked.isEmpty()) {
      lines.add("Not checked:");
      notChecked.forEach(line -> lines.add("  - " + line));
    }
    return lines;
  }
}
