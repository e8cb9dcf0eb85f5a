package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.charts.Timeline;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** With one of N followers stopped, writes with w below N must succeed, and others must not. */
public final class OutageCheck {
  /** A failure after this many confirmations has another cause than one from the start. */
  private static final int FIRST_WRITES = 8;

  /** Stands for a stopped follower that this machine cannot read. */
  public static final String UNSEEN = "a follower";

  /** What the store has done correctly with one quorum. */
  private static final class Tally {
    final Set<String> stopped = new LinkedHashSet<>();
    int sent;
    int confirmed;
    long longestNanos;
  }

  private final int followers;
  private final Map<Integer, Tally> tallies = new TreeMap<>();
  private final Set<String> evidence = new LinkedHashSet<>();
  private Audit.@Nullable Verdict unavailable;
  private Audit.@Nullable Verdict unsafe;
  private Audit.@Nullable Verdict open;
  private boolean anyConfirmed;

  OutageCheck(int followers) {
    this.followers = followers;
  }

  /** Adds the puts of one stop that had their quorum in reach, and were not failing. */
  public void addAvailable(int quorum, String follower, Availability puts, long nanos) {
    add(quorum, follower, puts.sent(), puts.confirmed(), nanos);
    Availability.Failure first = puts.firstFailure();
    if (first != null) {
      addEvidence(quorum, follower, first.response());
    }
  }

  /** Adds the writes of one stop that could not reach their quorum, and were not confirmed. */
  public void addRefused(int quorum, String follower, int sent, long nanos) {
    add(quorum, follower, sent, 0, nanos);
  }

  private void add(int quorum, String follower, int sent, int confirmed, long nanos) {
    Tally tally = tallies.computeIfAbsent(quorum, first -> new Tally());
    tally.stopped.add(follower);
    tally.sent += sent;
    tally.confirmed += confirmed;
    tally.longestNanos = Math.max(tally.longestNanos, nanos);
    anyConfirmed |= confirmed > 0;
  }

  public void addEvidence(int quorum, String follower, String response) {
    evidence.add("w=" + quorum + ", with " + follower + " stopped: " + response);
  }

  /** Fails the store for puts that had their quorum in reach. */
  public void addUnavailable(
      int quorum,
      String follower,
      Availability puts,
      Availability.Failure first,
      long stoppedNanos,
      Timeline timeline) {
    anyConfirmed |= puts.confirmed() > 0;
    addEvidence(quorum, follower, first.response());
    String count = (puts.sent() - puts.confirmed()) + " of " + puts.sent();
    String finding = puts.confirmed() == 0 ? "needs_all_followers" : "counts_finished";
    String summary = count + " writes with w=" + quorum + " failed" + although(follower);
    if (first.confirmedBefore() >= FIRST_WRITES) {
      finding = "fails_later";
      summary +=
          " They began to fail after "
              + seconds(first.sentNanos() - stoppedNanos)
              + " and "
              + Numbers.count(first.confirmedBefore(), "write")
              + ".";
    }
    unavailable = failure(finding, summary).withTimeline(timeline);
  }

  /** Fails the store for a put that it confirmed without its quorum. */
  public void addUnsafe(int quorum, String follower, Timeline timeline) {
    anyConfirmed = true;
    String doubt =
        follower.equals(UNSEEN)
            ? " Not all followers could be read, so this holds only if follower.stop has stopped one."
            : "";
    String summary = "It confirmed a write with w=" + quorum + although(follower) + doubt;
    unsafe = failure("confirms_without_quorum", summary).withTimeline(timeline);
  }

  /** Records a response without the quorum that is neither a confirmation nor a refusal. */
  public void addUnclear(int quorum, String usualResponse) {
    evidence.add("With all followers: " + usualResponse);
    open =
        Audit.Verdict.open(
            "unclear_response",
            "The response to a write with w="
                + quorum
                + " is neither the usual confirmation nor a known kind of error. Let write.success say what a confirmation contains.");
  }

  /** Records why the history has ended early. */
  public void addInterruption(String reason) {
    if (open == null) {
      open = Audit.Verdict.open("incomplete", "The experiment failed: " + reason);
    }
  }

  private static Audit.Verdict failure(String finding, String summary) {
    return new Audit.Verdict(Audit.Outcome.FAIL, finding, summary, List.of());
  }

  private String although(String follower) {
    return " while "
        + follower
        + " was stopped, although "
        + (followers - 1)
        + " of "
        + followers
        + " followers were running.";
  }

  private static String seconds(long nanos) {
    return Math.round(nanos / 1e9) + " s";
  }

  /** Whether further stops could add nothing to the verdict on this quorum. */
  public boolean isDecided(int quorum) {
    return quorum < followers ? unavailable != null : unsafe != null || open != null;
  }

  /** The followers during whose stop the store was correct with this quorum. */
  public Set<String> passed(int quorum) {
    return Set.copyOf(tallies.getOrDefault(quorum, new Tally()).stopped);
  }

  /** Whether the store confirmed a write without one follower, and so has no quorum of N. */
  public boolean confirmedAny() {
    return anyConfirmed;
  }

  /** The verdict on a history that has run to its end, or has been interrupted. */
  public Audit.Verdict judge() {
    Audit.Verdict failure = failure();
    if (failure != null) {
      return failure;
    }
    if (open != null) {
      return withEvidence(open, open.summary());
    }
    List<String> sentences = new ArrayList<>();
    tallies.forEach(
        (quorum, tally) ->
            sentences.add(
                "Writes with w="
                    + quorum
                    + (quorum < followers ? " succeed." : " are not confirmed.")
                    + " It confirmed "
                    + tally.confirmed
                    + " of "
                    + tally.sent
                    + " during the stop of "
                    + String.join(", then ", tally.stopped)
                    + ". The longest stop lasted "
                    + seconds(tally.longestNanos)
                    + "."));
    return new Audit.Verdict(
        Audit.Outcome.PASS, "quorum_enforced", String.join(" ", sentences), List.copyOf(evidence));
  }

  /** The verdict if the store has failed, which no further stop can change. */
  public Audit.@Nullable Verdict failure() {
    if (unsafe != null && unavailable != null) {
      return withEvidence(unsafe, unavailable.summary() + " " + unsafe.summary())
          .withCauses(unavailable.findings());
    }
    Audit.Verdict only = unsafe == null ? unavailable : unsafe;
    return only == null ? null : withEvidence(only, only.summary());
  }

  private Audit.Verdict withEvidence(Audit.Verdict verdict, String summary) {
    return new Audit.Verdict(
        verdict.outcome(),
        verdict.finding(),
        List.of(),
        summary,
        List.copyOf(evidence),
        null,
        verdict.timeline());
  }
}
