package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.Audit.Question;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All that has been observed of a store, and the verdicts that follow from it together. */
public final class Evidence {
  private final Topology delays;
  private final Set<Integer> quorums;
  private final boolean setByCommand;
  private final List<Probe> probes = new ArrayList<>();
  private final AgreementCheck agreement;
  private final RetentionCheck retention = new RetentionCheck();
  private final ConcurrencyCheck concurrency;
  private final StabilityCheck stability = new StabilityCheck();
  private final OutageCheck outage;
  private final DeleteCheck deletes;

  /** The verdicts of the experiments that decide on their own. */
  private final Map<Question, Audit.Verdict> decided = new EnumMap<>(Question.class);

  /** Replaces the verdict on the quorum, which the probes give for a store without restarts. */
  private Audit.@Nullable Verdict lostAfterRestart;

  /** Whether the store is known not to have the constant quorum N. */
  private boolean constantRuledOut;

  /**
   * Begins without observations.
   *
   * @param quorums those that the sweep examines
   * @param setByCommand whether a constant in a start script could hide the quorum setting
   */
  public Evidence(Topology delays, Set<Integer> quorums, boolean setByCommand) {
    this.delays = delays;
    this.quorums = quorums;
    this.setByCommand = setByCommand;
    agreement = new AgreementCheck(delays.followers());
    outage = new OutageCheck(delays.followers());
    deletes = new DeleteCheck(delays.followers());
    concurrency = new ConcurrencyCheck(delays, Collections.max(quorums));
  }

  public Set<Integer> quorums() {
    return quorums;
  }

  public List<Probe> probes() {
    return probes;
  }

  public AgreementCheck agreement() {
    return agreement;
  }

  public RetentionCheck retention() {
    return retention;
  }

  public ConcurrencyCheck concurrency() {
    return concurrency;
  }

  public StabilityCheck stability() {
    return stability;
  }

  public OutageCheck outage() {
    return outage;
  }

  public DeleteCheck deletes() {
    return deletes;
  }

  /** Enters the verdict on deletes, once no more of them will be sent. */
  public void decideDeletes() {
    decided.put(Question.DELETES, deletes.judge(agreement.judge().findings()));
  }

  /**
   * Adds a key of the history that has lost its confirmed write, under the question it concerns.
   */
  public void addLoss(int quorum, String key, Snapshot state, KeyLog log) {
    if (!state.erased(key, log).isEmpty()) {
      retention.addErased(quorum, key, state, log);
    } else if (log.wasDeleted(key)) {
      deletes.addLost(quorum, key, state, log);
    } else {
      retention.add(quorum, state, log);
    }
  }

  /**
   * Adds a write that was confirmed in the name of a restarted follower, which never applied it.
   */
  public void addLostAfterRestart(
      int quorum, String follower, String key, Snapshot settled, KeyLog log) {
    lostAfterRestart =
        new Audit.Verdict(
                Audit.Outcome.FAIL,
                "lost_after_restart",
                "After the restart of "
                    + follower
                    + ", it confirmed a write with w="
                    + quorum
                    + " that fewer followers had applied.",
                List.of(settled.contradiction(key, quorum, log)))
            .withTimeline(log.timeline(key, quorum, settled));
  }

  /** Whether a put has returned too early. A further example would be the same fault. */
  public boolean hasShortfall() {
    return lostAfterRestart != null
        || probes.stream().anyMatch(probe -> probe.isShort(delays.followers()));
  }

  public boolean needsConcurrentRound(int quorum, int attempts) {
    return quorum == Collections.max(quorums) && concurrency.needsRound(attempts, probes);
  }

  public void add(Question question, Audit.@Nullable Verdict verdict) {
    if (verdict != null) {
      decided.put(question, verdict);
    }
  }

  /** Whether a correct store with the constant quorum N would explain the failures so far. */
  public boolean mayHaveLargestConstant() {
    return mayHaveLargestConstant(LatencyCheck.judge(delays, probes));
  }

  private boolean mayHaveLargestConstant(Audit.Verdict latency) {
    Audit.Verdict stopped = decided.get(Question.OUTAGE);
    boolean needsAll =
        latency.outcome() == Audit.Outcome.INCONCLUSIVE
            && stopped != null
            && stopped.outcome() == Audit.Outcome.FAIL;
    return setByCommand && !constantRuledOut && (needsAll || LatencyCheck.waitsForAll(latency));
  }

  public void ruleOutLargestConstant() {
    constantRuledOut = true;
  }

  /**
   * The verdicts so far.
   *
   * @param gap why the sweep is not enough to pass a store, or null
   * @param guesses those that the target file marks as unverified
   */
  public Map<Question, Audit.Verdict> verdicts(@Nullable String gap, Collection<Guess> guesses) {
    Map<Question, Audit.Verdict> verdicts = judge(guesses);
    withholdPasses(verdicts, gap);
    verdicts.replaceAll((question, verdict) -> Remedies.addTo(verdict));
    return verdicts;
  }

  private Map<Question, Audit.Verdict> judge(Collection<Guess> guesses) {
    Map<Question, Audit.Verdict> verdicts = new EnumMap<>(Question.class);
    Audit.Verdict latency = LatencyCheck.judge(delays, probes);
    verdicts.put(Question.LATENCY, latency);
    verdicts.put(
        Question.QUORUM,
        lostAfterRestart == null ? QuorumCheck.judge(delays, probes) : lostAfterRestart);
    verdicts.put(Question.AGREEMENT, agreement.judge());
    verdicts.put(Question.RETENTION, retention.judge());
    verdicts.put(Question.CONCURRENCY, concurrency.judge(probes, latency));
    verdicts.put(Question.STABILITY, stability.judge());
    verdicts.putAll(decided);
    if (mayHaveLargestConstant(latency) || (setByCommand && LatencyCheck.ignoresQuorum(latency))) {
      excuseConstant(verdicts, latency);
    }
    for (Guess guess : guesses) {
      if (guess != Guess.QUORUM || !LatencyCheck.risesWithQuorum(latency)) {
        excuse(verdicts, guess);
      }
    }
    return verdicts;
  }

  /** No store passes on a sweep with a gap, or without a confirmed write at each quorum. */
  private void withholdPasses(Map<Question, Audit.Verdict> verdicts, @Nullable String gap) {
    if (gap != null || Probe.byQuorum(probes).size() < quorums.size()) {
      String summary =
          "The check is incomplete, because "
              + (stability.hasCrashed()
                  ? "the store crashed"
                  : Objects.requireNonNullElse(gap, "at some quorum no write was confirmed"))
              + ".";
      verdicts.replaceAll(
          (question, verdict) ->
              verdict.outcome() == Audit.Outcome.PASS && !decided.containsKey(question)
                  ? inconclusive(verdict, "incomplete", summary)
                  : verdict);
    }
  }

  /**
   * The verdicts of a sweep that was stopped. Each one that more experiments could have changed is
   * incomplete, whether it would pass or fail the store.
   *
   * @param finished the questions whose experiments have all ended
   * @param planned the questions that the whole sweep would have answered
   */
  public Map<Question, Audit.Verdict> verdictsAfterStop(
      Set<Question> finished, Set<Question> planned, Collection<Guess> guesses) {
    Map<Question, Audit.Verdict> verdicts = judge(guesses);
    if (finished.contains(Question.LATENCY)) {
      withholdPasses(verdicts, null);
    }
    String summary = "The check is incomplete, because the sweep was stopped before its end.";
    for (Question question : planned) {
      Audit.Verdict verdict = verdicts.get(question);
      if (verdict == null) {
        verdicts.put(question, Audit.Verdict.open("incomplete", summary));
      } else if (!stands(question, verdict, finished)) {
        verdicts.put(question, inconclusive(verdict, "incomplete", summary));
      }
    }
    verdicts.replaceAll((question, verdict) -> Remedies.addTo(verdict));
    return verdicts;
  }

  private boolean stands(Question question, Audit.Verdict verdict, Set<Question> finished) {
    if (finished.contains(question) || decided.containsKey(question)) {
      // Whether the quorum reaches the store is only settled by the last experiment.
      return !verdict.finding().equals("quorum_not_set");
    }
    return verdict.outcome() == Audit.Outcome.FAIL && isProvenEarly(question);
  }

  /** Whether a failure rests on one observation. Times and shares can change with more writes. */
  private boolean isProvenEarly(Question question) {
    return switch (question) {
      case AGREEMENT, RETENTION -> true;
      case STABILITY -> stability.hasCrashed();
      // The other quorums may show that the store has a constant, and never gets the setting.
      case QUORUM ->
          !setByCommand
              || probes.stream().anyMatch(probe -> probe.lacking().size() == delays.followers());
      default -> false;
    };
  }

  public List<Audit.LoneWrites> loneWrites() {
    List<Audit.LoneWrites> writes = new ArrayList<>();
    for (List<Probe> same : Probe.byQuorum(probes).values()) {
      int quorum = same.get(0).quorum();
      double predictedMs = WaitModel.correct(delays).at(quorum).meanMs();
      List<Double> latencies = same.stream().map(Probe::latencyMs).toList();
      writes.add(new Audit.LoneWrites(quorum, Probe.meanMs(same), predictedMs, latencies));
    }
    return writes;
  }

  private static void excuse(Map<Question, Audit.Verdict> verdicts, Guess guess) {
    String doubt =
        " But the cause may be a wrong guess of the "
            + EnumNames.of(guess)
            + ". Check it, and give the target file in the store's folder "
            + guess.correction
            + ". Remove any line \"unverified = "
            + EnumNames.of(guess)
            + "\" there.";
    verdicts.replaceAll(
        (question, verdict) ->
            verdict.outcome() == Audit.Outcome.FAIL && guess.affects(question)
                ? inconclusive(verdict, "unverified_guess", verdict.summary() + doubt)
                : verdict);
  }

  /** Most likely the store never got the setting, because a Compose file has a constant. */
  private void excuseConstant(Map<Question, Audit.Verdict> verdicts, Audit.Verdict latency) {
    for (Question question : List.of(Question.QUORUM, Question.OUTAGE)) {
      verdicts.computeIfPresent(
          question,
          (same, verdict) ->
              inconclusive(
                  verdict, "quorum_not_set", "The command does not seem to change the quorum."));
    }
    if (latency.outcome() == Audit.Outcome.INCONCLUSIVE) {
      return;
    }
    String observed =
        LatencyCheck.waitsForAll(latency)
            ? "The store behaves as with w="
                + delays.followers()
                + ", whichever quorum is set: it has that constant, or it waits for all followers."
            : latency.summary();
    verdicts.put(
        Question.LATENCY,
        inconclusive(
            latency,
            "quorum_not_set",
            observed
                + " Check that the setting in the target file reaches it, and that no Compose file has a constant."));
  }

  private static Audit.Verdict inconclusive(Audit.Verdict verdict, String finding, String summary) {
    return new Audit.Verdict(Audit.Outcome.INCONCLUSIVE, finding, summary, verdict.evidence());
  }
}
