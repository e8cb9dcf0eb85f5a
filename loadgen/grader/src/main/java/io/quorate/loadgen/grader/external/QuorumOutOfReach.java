package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.OutageCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of an outage in which no write may be confirmed. A refused write may or may not be
 * applied, but it must not take a confirmed value away.
 */
final class QuorumOutOfReach {
  /** A leader may lower its quorum only after some failed calls, or a failed health check. */
  private static final Duration MAX_PERIOD = Duration.ofSeconds(5);

  private static final int PUTS_PER_PERIOD = 8;
  private static final Duration SLACK = Duration.ofMillis(500);

  private final RunningStore store;
  private final TargetFile file;
  private final Evidence evidence;
  private final OutageCheck check;
  private final History history;
  private final Outage outage;
  private final @Nullable Response usualDelete;
  private int sent;

  /**
   * @param usualDelete the confirmation of a delete with all followers running; null to send none
   */
  QuorumOutOfReach(
      RunningStore store,
      Evidence evidence,
      History history,
      Outage outage,
      @Nullable Response usualDelete) {
    this.store = store;
    this.evidence = evidence;
    this.history = history;
    this.outage = outage;
    this.usualDelete = usualDelete;
    file = store.file;
    check = evidence.outage();
  }

  /**
   * Starts the follower at the end.
   *
   * @param confirmed keys from before the stop, to be overwritten and deleted
   * @return the keys of the first writes
   */
  Rejoin.Refused run(List<String> confirmed, boolean isLong) throws TargetException {
    Duration period = Collections.min(List.of(file.settle, file.outage, MAX_PERIOD));
    Deadline enough = new Deadline(outage.stoppedNanos() + period.toNanos());
    history.read(outage.others(), confirmed);
    confirmed.forEach(key -> outage.mark(history, key));
    Deadline hangs = Deadline.after(file.patience());
    List<History.Write> writes = firstWrites(confirmed);
    if (!isLong && !respondPromptly(writes)) {
      // The long stop has waited for the store's timeout. Here it may run during the start.
      outage.checkStillStopped();
      outage.start();
      history.afterCommand();
    }
    judge(history.await(writes));
    boolean last = !isLong;
    while (!last && !hangs.hasPassed() && !check.isDecided(store.quorum())) {
      Deadline next = Deadline.after(period.dividedBy(PUTS_PER_PERIOD));
      hangs = Deadline.after(file.patience());
      last = enough.hasPassed();
      judge(history.await(List.of(create())));
      store.client.pause(last ? Duration.ZERO : next.remaining());
    }
    if (!check.isDecided(store.quorum())) {
      check.addRefused(store.quorum(), outage.name(), sent, outage.nanos());
    }
    history.beforeCommand();
    outage.start();
    history.afterCommand();
    for (String key : confirmed) {
      history.check(key, outage.others(), outage.others());
    }
    return new Rejoin.Refused(keys(writes, false), keys(writes, true));
  }

  private static List<String> keys(List<History.Write> writes, boolean ofDeletes) {
    return writes.stream()
        .filter(write -> (write.value() == null) == ofDeletes)
        .map(History.Write::key)
        .toList();
  }

  /** Two keys are overwritten, so that a put can follow one refusal, and a delete the other. */
  private List<History.Write> firstWrites(List<String> confirmed) {
    List<History.Write> writes = new ArrayList<>(List.of(create()));
    for (int at = 0; at < confirmed.size(); at++) {
      if (at != 1) {
        writes.add(history.put(confirmed.get(at), Trial.VALUE));
      } else if (usualDelete != null) {
        writes.add(history.delete(confirmed.get(at)));
      }
    }
    return writes;
  }

  /** Has the trial's value, because a response may quote the value, and is compared with that. */
  private History.Write create() {
    String key = store.client.newKey();
    outage.mark(history, key);
    return history.put(key, Trial.VALUE);
  }

  private boolean respondPromptly(List<History.Write> writes) {
    Deadline deadline = Deadline.after(file.longestDelay().plus(SLACK));
    writes.forEach(write -> store.client.await(write.response().copy(), deadline.remaining()));
    return writes.stream().allMatch(write -> write.response().isDone());
  }

  /** The first result is that of a new key. */
  private void judge(List<History.Result> results) throws TargetException {
    sent += results.size();
    for (History.Result result : results) {
      history.record(result, isConfirmation(result));
    }
    History.Result created = results.get(0);
    check.addEvidence(store.quorum(), outage.name(), created.describe());
    for (History.Result result : results) {
      if (!result.confirmed() || check.isDecided(store.quorum()) || !lacksQuorum(result)) {
        continue;
      }
      outage.checkStillStopped();
      if (isConfirmation(result)) {
        accuse(result);
      } else if (file.success == null && !(result.isDelete() && history.wasEmptied())) {
        Response usual =
            result.isDelete() ? Objects.requireNonNull(usualDelete) : store.trial().confirmation();
        check.addEvidence(store.quorum(), outage.name(), result.describe());
        check.addUnclear(store.quorum(), TargetException.printable(usual.describe()));
      }
    }
  }

  /** Many stores report a missed quorum with status 200, in words of their own. */
  private boolean isConfirmation(History.Result result) {
    if (!result.confirmed()) {
      return false;
    }
    return result.isDelete()
        ? usualDelete != null && Acknowledgements.resembles(usualDelete, result.response())
        : file.success != null
            || Acknowledgements.resembles(store.trial().confirmation(), result.response());
  }

  /** A write that ended after the start may have reached the follower. Then the follower has it. */
  private boolean lacksQuorum(History.Result result) {
    StoreNode follower = outage.follower();
    return outage.wasStoppedAt(result.endNanos())
        || (follower != null && !result.isDelete() && !follower.has(result.key()).orElse(true));
  }

  private void accuse(History.Result result) throws TargetException {
    var timeline = history.timeline(result.key(), outage.others(), List.of(outage.name()));
    if (result.isDelete()) {
      evidence
          .deletes()
          .addUnsafe(
              "w=" + store.quorum() + ", with " + outage.name() + " stopped: " + result.describe(),
              timeline);
    } else {
      check.addEvidence(store.quorum(), outage.name(), result.describe());
      check.addUnsafe(store.quorum(), outage.name(), timeline);
    }
  }
}
