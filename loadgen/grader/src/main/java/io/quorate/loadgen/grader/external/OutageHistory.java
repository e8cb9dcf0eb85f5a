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
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link HistoryPlan}: stops each follower in turn while clients write and read. A follower
 * is started again however that ends.
 */
final class OutageHistory {
  /** Written before each stop: one key to keep, one to overwrite, and one to delete. */
  private static final int KEYS_BEFORE = 3;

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

  /** Whether a restarted follower has been given its time in vain. Others would fare alike. */
  private boolean neverRejoins;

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
    }
    History history = new History(store, evidence);
    List<String> before = stop.isLong() ? history.create(KEYS_BEFORE) : awaitRejoin(history);
    if (before.isEmpty() && !stop.isLong()) {
      return;
    }
    List<String> kept = before.subList(0, Math.min(1, before.size()));
    kept.forEach(history::setWitness);
    Outage current = begin(stop);
    List<String> during = List.of();
    for (int quorum : open) {
      if (quorum != store.quorum()) {
        store.quorumSwitch.set(quorum);
      }
      if (quorum < file.topology().followers()) {
        new QuorumInReach(store, evidence, history, current, stop).run();
        during = history.log.keys().stream().filter(key -> !before.contains(key)).toList();
      } else {
        new QuorumOutOfReach(
                store, evidence, history, current, evidence.deletes().works() ? usualDelete : null)
            .run(before.subList(kept.size(), before.size()), stop.isLong());
      }
    }
    current.start();
    if (!store.leader().awaitResponse(Deadline.after(Duration.ZERO))) {
      throw new TargetException(
          "the leader does not respond any more; look in its log for a crash");
    }
    if (history.wasEmptied()) {
      notChecked.add(
          "Whether confirmed values outlast an outage: the leader lost all its data, as in a restart.");
    }
    if (stop.equals(stops.get(0))) {
      beginCatchUp(current, kept, during);
    }
  }

  private Outage begin(HistoryPlan.Stop stop) throws TargetException {
    Outage next = new Outage(store, file.followerCommands.get(stop.commands()));
    outage = next;
    next.stop();
    return next;
  }

  /**
   * Writes until the follower of the last outage takes writes again. Before that, a further stop
   * would leave two followers out, and a correct store would miss its quorum.
   *
   * @return the keys of the last attempt; none if the follower was not seen to rejoin
   */
  private List<String> awaitRejoin(History history) throws TargetException {
    StoreNode follower = outage == null ? null : outage.follower();
    if (follower == null && store.quorum() < file.topology().followers()) {
      gap = "this machine cannot see whether a restarted follower takes writes again";
      return List.of();
    }
    Deadline deadline = Deadline.after(file.settle);
    while (!neverRejoins) {
      List<String> keys = history.create(KEYS_BEFORE);
      // With w=N, a confirmation shows that all followers are back.
      if (!keys.isEmpty() && (follower == null || receivesAny(follower, keys))) {
        return keys;
      }
      store.client.pause(StoreClient.POLL);
      if (deadline.hasPassed()) {
        neverRejoins = true;
        gap = "a restarted follower took no new write within " + Durations.format(file.settle);
      }
    }
    return List.of();
  }

  private boolean receivesAny(StoreNode follower, List<String> keys) throws TargetException {
    Deadline delivered = Deadline.after(file.longestDelay().multipliedBy(2).plus(StoreClient.POLL));
    while (follower.read(keys).map(Map::isEmpty).orElse(true)) {
      if (delivered.hasPassed()) {
        return false;
      }
      store.client.pause(StoreClient.POLL);
    }
    return true;
  }

  private void beginCatchUp(Outage ended, List<String> before, List<String> during) {
    if (!during.isEmpty()) {
      // Some leaders notice a follower's gap only with the next write.
      store.client.await(store.client.write(store.client.newKey(), Trial.VALUE), file.patience());
    }
    catchUp = new CatchUp(store, ended, before, during);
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
