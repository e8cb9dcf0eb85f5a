package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Timeline;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A delete is a write: it needs its quorum, reaches every node, and keeps its place in order. */
public final class DeleteCheck {
  /** The names are the findings in a sweep's file. The first that applies is the main one. */
  private enum Cause {
    DELETES_FAIL("Deletes of existing keys fail, although puts succeed."),
    DELETES_IGNORED("The leader still has a key whose delete it has confirmed."),
    DELETES_NOT_REPLICATED("A follower keeps a key that the leader has deleted."),
    WRITE_AFTER_DELETE_LOST("A node lacks a value that was written after a delete of its key."),
    WRITE_AFTER_DELETE_FAILS("Puts of deleted keys fail, although other puts succeed."),
    DELETES_OUT_OF_ORDER(
        "A put and a delete of one key at the same moment leave the nodes with different results."),
    DELETES_SKIP_QUORUM("It confirms a delete before w followers have applied it.");

    private final String summary;

    Cause(String summary) {
      this.summary = summary;
    }
  }

  private record Example(String line, Timeline timeline) {}

  private final int followers;
  private final Map<Cause, Example> examples = new EnumMap<>(Cause.class);
  private int confirmed;
  private int races;
  private int fewestNodes;
  private boolean unsettled;

  DeleteCheck(int followers) {
    this.followers = followers;
    fewestNodes = followers + 1;
  }

  public void addConfirmed() {
    confirmed++;
  }

  /**
   * Adds a final state.
   *
   * @param raced whether the last put and delete of each key were sent at the same moment
   */
  public void add(int quorum, boolean raced, Snapshot settled, KeyLog log) {
    fewestNodes = Math.min(fewestNodes, settled.nodes().size());
    races += raced ? settled.keys().size() : 0;
    List<String> lost = settled.lost(log);
    lost.forEach(key -> addLost(quorum, key, settled, log));
    for (String key : settled.differing(log)) {
      if (lost.contains(key)) {
        continue;
      }
      Cause lone =
          log.confirmedValue(key).isEmpty()
              ? Cause.DELETES_NOT_REPLICATED
              : Cause.WRITE_AFTER_DELETE_LOST;
      examples.putIfAbsent(
          raced ? Cause.DELETES_OUT_OF_ORDER : lone,
          new Example(
              "w=" + quorum + ": " + settled.describe(key), log.timeline(key, quorum, settled)));
    }
  }

  /** Adds a key that was deleted once, and whose last confirmed write the leader does not show. */
  void addLost(int quorum, String key, Snapshot state, KeyLog log) {
    examples.putIfAbsent(
        log.confirmedValue(key).isEmpty() ? Cause.DELETES_IGNORED : Cause.WRITE_AFTER_DELETE_LOST,
        new Example(state.contradiction(key, quorum, log), log.timeline(key, quorum, state)));
  }

  public void addFailing(String line, Timeline timeline) {
    examples.putIfAbsent(Cause.DELETES_FAIL, new Example(line, timeline));
  }

  public void addFailingPuts(String line, Timeline timeline) {
    examples.putIfAbsent(Cause.WRITE_AFTER_DELETE_FAILS, new Example(line, timeline));
  }

  /** Adds a delete that was confirmed without its quorum, unless no delete reaches a follower. */
  public void addUnsafe(String line, Timeline timeline) {
    if (!examples.containsKey(Cause.DELETES_IGNORED)
        && !examples.containsKey(Cause.DELETES_NOT_REPLICATED)) {
      examples.putIfAbsent(Cause.DELETES_SKIP_QUORUM, new Example(line, timeline));
    }
  }

  /** Records that the nodes differed, but were still changing. */
  public void addUnsettled() {
    unsettled = true;
  }

  public boolean hasFailed() {
    return !examples.isEmpty();
  }

  /**
   * Whether the store confirms deletes and the puts after them, so that more can show something.
   */
  public boolean works() {
    return confirmed > 0
        && !examples.containsKey(Cause.DELETES_FAIL)
        && !examples.containsKey(Cause.WRITE_AFTER_DELETE_FAILS);
  }

  /**
   * The verdict so far.
   *
   * @param ofPuts the findings on agreement. A fault that puts show too keeps its name, so that one
   *     {@code --advisory} excuses it
   */
  Audit.Verdict judge(List<String> ofPuts) {
    if (hasFailed()) {
      Set<String> findings = new LinkedHashSet<>();
      examples.keySet().forEach(cause -> findings.add(finding(cause, ofPuts)));
      return new Audit.Verdict(
              Audit.Outcome.FAIL,
              findings.iterator().next(),
              examples.keySet().stream()
                  .map(cause -> cause.summary)
                  .collect(Collectors.joining(" ")),
              examples.values().stream().map(Example::line).toList())
          .withCauses(findings)
          .withTimeline(examples.values().iterator().next().timeline());
    }
    if (unsettled) {
      return Audit.Verdict.open(
          "not_settled",
          "After a delete, the replicas differed, but were still changing. Raise settle in the target file.");
    }
    if (fewestNodes <= followers) {
      return Audit.Verdict.open(
          "followers_unreachable", "The leader deletes keys, but not all followers could be read.");
    }
    if (races == 0) {
      return Audit.Verdict.open(
          "too_few_writes", "No concurrent put and delete of one key were confirmed.");
    }
    return new Audit.Verdict(
        Audit.Outcome.PASS,
        "deletes_applied",
        "It confirmed "
            + Numbers.count(confirmed, "delete")
            + ". All nodes agree after lone deletes, and after "
            + races
            + " that raced with a put.",
        List.of());
  }

  private static String finding(Cause cause, List<String> ofPuts) {
    List<String> sameFault =
        switch (cause) {
          case DELETES_NOT_REPLICATED, WRITE_AFTER_DELETE_LOST -> List.of("writes_missing");
          case DELETES_OUT_OF_ORDER -> List.of("older_overwrites_newer", "writes_missing");
          default -> List.of();
        };
    return sameFault.stream().filter(ofPuts::contains).findFirst().orElse(EnumNames.of(cause));
  }
}
