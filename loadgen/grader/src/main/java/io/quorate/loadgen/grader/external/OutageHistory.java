package io.quorate.loadgen.grader.external;

import io.quorate.charts.Audit;
import io.quorate.command.Durations;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.OutageCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link HistoryPlan}: stops each follower in turn while clients write and read. A follower
 * is started again however that ends.
 */
final class OutageHistory {
  /** Written before each stop: one key to keep, two to overwrite, and one to delete. */
  private static final int KEYS_BEFORE = 4;

  private final RunningStore store;
  private final TargetFile file;
  private final Evidence evidence;
  private final OutageCheck check;
  private final @Nullable Response usualDelete;
  private final List<Integer> quorums;
  private final List<HistoryPlan.Stop> stops;
  private final Set<String> notChecked = new LinkedHashSet<>();

  /** The latest outage. */
  private @Nullable Outage outage;

  /** Why followers were left out, if a restarted one was not seen to take writes again. */
  private @Nullable String gap;

  /**
   * Whether the follower of the latest outage takes writes again. Otherwise a further stop would
   * leave two followers out, and a correct store would miss its quorum.
   */
  private boolean rejoined;

  /** Invariant: judged before the store restarts. */
  private @Nullable CatchUp catchUp;

  /**
   * @param usualDelete the confirmation of a delete with all followers running; null to send none
   */
  OutageHistory(RunningStore store, Evidence evidence, @Nullable Response usualDelete, long seed) {
    this.store = store;
    this.evidence = evidence;
    this.usualDelete = usualDelete;
    file = store.file;
    check = evidence.outage();
    quorums = HistoryPlan.quorums(file, store.quorum());
    stops = HistoryPlan.of(seed, file, quorums);
  }

  /**
   * @throws TargetException only if the user stops the sweep
   */
  void run() throws TargetException {
    Audit.Verdict verdict = null;
    try {
      for (HistoryPlan.Stop stop : stops) {
        run(stop);
      }
      judgeCatchUp();
      verdict = check.judge();
      quorums.forEach(this::noteSpared);
    } catch (TargetException failed) {
      store.client.pause(StoreClient.POLL);
      String reason = String.valueOf(failed.getMessage()).replaceAll("\n +", "; ");
      check.addInterruption(reason);
      verdict = check.judge();
      if (outage != null && outage.isLost()) {
        evidence.add(
            Audit.Question.CATCH_UP,
            Audit.Verdict.open("not_restarted", "The restart failed: " + reason));
      }
    } finally {
      evidence.add(Audit.Question.OUTAGE, verdict == null ? check.failure() : verdict);
      if (outage != null) {
        outage.restore();
      }
    }
  }

  private void run(HistoryPlan.Stop stop) throws TargetException {
    List<Integer> open = stop.quorums().stream().filter(each -> !check.isDecided(each)).toList();
    if (open.isEmpty()) {
      return;
    }
    if (stop.isLong()) {
      judgeCatchUp();
      store.switchTo(open.get(0));
    } else if (!rejoined) {
      return;
    }
    History history = new History(store, evidence);
    List<String> before = history.create(KEYS_BEFORE);
    List<String> kept = before.subList(0, Math.min(1, before.size()));
    kept.forEach(history::setWitness);
    Outage current = begin(stop);
    history.afterCommand();
    List<String> during = List.of();
    Rejoin.Refused refused = Rejoin.Refused.NONE;
    for (int quorum : open) {
      if (quorum != store.quorum()) {
        history.beforeCommand();
        store.quorumSwitch.set(quorum);
        history.afterCommand();
      }
      if (quorum < file.topology().followers()) {
        new QuorumInReach(store, evidence, history, current, stop).run();
        during = history.log.keys().stream().filter(key -> !before.contains(key)).toList();
      } else {
        refused =
            new QuorumOutOfReach(
                    store,
                    evidence,
                    history,
                    current,
                    evidence.deletes().works() ? usualDelete : null)
                .run(before.subList(kept.size(), before.size()), stop.isLong());
      }
    }
    history.beforeCommand();
    current.start();
    history.afterCommand();
    checkAlive(List.of(store.leader()), current);
    if (!store.leader().awaitResponse(Deadline.after(Duration.ZERO))) {
      throw new TargetException("the leader serves no reads any more; look in its log");
    }
    if (history.wasEmptied()) {
      notChecked.add(
          "Whether confirmed values outlast an outage: the leader lost all its data when a follower was stopped or started, or the quorum was set.");
    }
    awaitRejoin(history, current, refused);
    checkAlive(store.nodes(), current);
    if (stop.equals(stops.get(0))) {
      catchUp = new CatchUp(store, current, kept, during);
    }
  }

  private void checkAlive(List<StoreNode> nodes, Outage ended) throws TargetException {
    List<StoreNode> silent = store.silent(nodes);
    if (!silent.isEmpty()) {
      String names = StoreNode.names(silent);
      evidence
          .stability()
          .crashed(
              "The store crashed or hangs after the stop of "
                  + ended.name()
                  + ": no response from "
                  + names
                  + ".");
      throw new TargetException("no response from " + names + "; look in the log for a crash");
    }
  }

  private Outage begin(HistoryPlan.Stop stop) throws TargetException {
    Outage next = new Outage(store, file.followerCommands.get(stop.commands()));
    outage = next;
    next.stop();
    return next;
  }

  /** The writes also let a leader notice what the follower has missed. */
  private void awaitRejoin(History history, Outage ended, Rejoin.Refused refused)
      throws TargetException {
    if (ended.follower() == null && store.quorum() < file.topology().followers()) {
      rejoined = false;
      gap = "this machine cannot see whether a restarted follower takes writes again";
      return;
    }
    var rejoin = new Rejoin(store, evidence, history, ended, refused);
    rejoined = rejoin.run();
    if (!rejoined) {
      gap = "a restarted follower took no new write within " + Durations.format(file.settle);
    }
    if (rejoin.leftKeysRefused()) {
      notChecked.add(
          "Writing a key again after a refused write: with the follower back, the store did not confirm that within "
              + Durations.format(file.settle)
              + ".");
    }
  }

  private void judgeCatchUp() throws TargetException {
    if (catchUp == null) {
      return;
    }
    Audit.Verdict verdict = catchUp.judge();
    if (verdict.outcome() == Audit.Outcome.PASS && !catchUp.followsLongOutage()) {
      verdict = catchUpAfterLongOutage();
    }
    catchUp = null;
    evidence.add(Audit.Question.CATCH_UP, verdict);
  }

  private Audit.Verdict catchUpAfterLongOutage() throws TargetException {
    if (store.quorum() != quorums.get(0)) {
      store.quorumSwitch.set(quorums.get(0));
    }
    History history = new History(store, evidence);
    List<String> before = history.create(1);
    Outage current = begin(stops.get(0));
    List<String> during = history.create(KEYS_BEFORE);
    store.client.pause(CatchUp.longOutage(file));
    current.start();
    history.create(1);
    return new CatchUp(store, current, before, during).judge();
  }

  /** Notes the followers that a pass with this quorum says nothing about. */
  private void noteSpared(int quorum) {
    int followers = file.topology().followers();
    Set<String> stopped = check.passed(quorum);
    if (check.isDecided(quorum) || stopped.size() == followers) {
      return;
    }
    List<StoreNode> spared =
        store.followers().stream().filter(node -> !stopped.contains(node.name())).toList();
    boolean allStopped =
        gap == null
            && stopped.contains(OutageCheck.UNSEEN)
            && file.followerCommands.size() >= followers;
    if (!allStopped) {
      notChecked.add(
          "Writes with w="
              + quorum
              + " while "
              + (stopped.contains(OutageCheck.UNSEEN) || spared.isEmpty()
                  ? "another follower"
                  : "one of " + StoreNode.names(spared))
              + " is down: "
              + (gap == null ? "no follower.stop in the target file stops it" : gap)
              + ".");
    }
  }

  /** What the history has left out, each with its reason. */
  List<String> notChecked() {
    List<String> lines = new ArrayList<>(notChecked);
    if (quorums.size() == 1) {
      lines.add(
          "An outage with another quorum than w="
              + quorums.get(0)
              + (file.quorum instanceof TargetFile.Fixed
                  ? ": nothing in the target file sets the quorum."
                  : ": the store has only one follower."));
    }
    return lines;
  }
}
