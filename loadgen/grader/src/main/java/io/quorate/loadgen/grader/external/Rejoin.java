package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The end of an outage: writes until the restarted follower takes part again, and writes the keys
 * whose writes were refused. The follower need not catch up, and may refuse all writes. But a
 * confirmed write must be on w followers.
 */
final class Rejoin {
  /** The keys that were put, and those that were deleted, while the quorum was out of reach. */
  record Refused(List<String> puts, List<String> deletes) {
    static final Refused NONE = new Refused(List.of(), List.of());
  }

  /** One put follows a refused creation, and one a refused overwrite. */
  private static final int PUTS_AFTER_PUTS = 2;

  private final RunningStore store;
  private final Evidence evidence;
  private final History history;
  private final Outage outage;
  private final Refused refused;
  private final boolean needsAll;

  /** Keys with a refused write, until a put of each is confirmed. */
  private final List<String> toPut = new ArrayList<>();

  /** Keys with a refused overwrite, which a delete follows. */
  private final List<String> toDelete = new ArrayList<>();

  /** The keys of the confirmed puts. A further put could repair them, so it waits for the check. */
  private final List<String> written = new ArrayList<>();

  Rejoin(RunningStore store, Evidence evidence, History history, Outage outage, Refused refused) {
    this.store = store;
    this.evidence = evidence;
    this.history = history;
    this.outage = outage;
    this.refused = refused;
    needsAll = store.quorum() == store.file.topology().followers();
    // Followers that ignore versions would let a late refused write undo the next one.
    if (!evidence.agreement().hasFailed()) {
      List<String> puts = refused.puts();
      toPut.addAll(puts.subList(0, Math.min(PUTS_AFTER_PUTS, puts.size())));
      toDelete.addAll(puts.subList(toPut.size(), puts.size()));
      if (!evidence.deletes().hasFailed()) {
        toPut.addAll(refused.deletes());
      }
    }
  }

  /** Returns whether the follower was seen to take a write. */
  boolean run() throws TargetException {
    Deadline deadline = Deadline.after(store.file.settle);
    boolean rejoined = false;
    while (true) {
      String fresh = store.client.newKey();
      outage.mark(history, fresh);
      List<String> keys = new ArrayList<>(toPut);
      keys.add(fresh);
      List<String> confirmed = complete(keys.stream().map(history::put).toList());
      toPut.removeAll(confirmed);
      written.addAll(confirmed);
      rejoined = rejoined || (confirmed.contains(fresh) && reachesFollower(fresh));
      if ((rejoined && toPut.isEmpty()) || deadline.hasPassed()) {
        break;
      }
      store.client.pause(StoreClient.POLL);
    }
    if (rejoined && needsAll) {
      checkRefusedKeys();
      overwriteAndDelete();
    }
    return rejoined;
  }

  /**
   * Whether a key with a refused write could not be written again, for a reason that is unknown.
   */
  boolean leftKeysRefused() {
    return !toPut.isEmpty() && !evidence.agreement().hasFailed();
  }

  /** Without a follower to read, the quorum is N, so the confirmation shows that all are back. */
  private boolean reachesFollower(String key) throws TargetException {
    StoreNode follower = outage.follower();
    Deadline delivered =
        Deadline.after(store.file.longestDelay().multipliedBy(2).plus(StoreClient.POLL));
    while (follower != null && !follower.has(key).orElse(false)) {
      if (delivered.hasPassed()) {
        return false;
      }
      store.client.pause(StoreClient.POLL);
    }
    return true;
  }

  /**
   * The restarted follower may refuse a key whose earlier writes it has missed. A follower that has
   * applied the refused write has no reason to refuse all later ones.
   */
  private void checkRefusedKeys() throws TargetException {
    for (String key : toPut) {
      Snapshot state = history.read(outage.others(), List.of(key));
      String refusedValue = refused.deletes().contains(key) ? null : Trial.VALUE;
      boolean stuck =
          state.nodes().keySet().stream()
              .filter(node -> !node.equals(Snapshot.LEADER))
              .anyMatch(node -> Objects.equals(refusedValue, state.value(node, key)));
      if (stuck
          && isJudged()
          && !evidence.agreement().hasFailed()
          && !state.differing(history.log).isEmpty()) {
        evidence.agreement().addLostAfterRefusal(store.quorum(), key, state, history.log);
      }
    }
  }

  /** With w=N, all followers have the earlier puts, so that nothing races. */
  private void overwriteAndDelete() throws TargetException {
    List<History.Write> writes = new ArrayList<>(List.of(history.put(written.get(0))));
    if (evidence.deletes().works() && !evidence.deletes().hasFailed()) {
      written.stream().skip(1).limit(1).map(history::delete).forEach(writes::add);
      toDelete.stream().map(history::delete).forEach(writes::add);
    }
    complete(writes);
  }

  /** Waits for the writes, checks those that were confirmed, and returns their keys. */
  private List<String> complete(List<History.Write> writes) throws TargetException {
    List<History.Result> confirmed =
        history.complete(writes).stream().filter(History.Result::confirmed).toList();
    for (History.Result result : confirmed) {
      if (isJudged()) {
        checkCopies(result);
        history.check(result.key(), List.of(store.leader()), store.nodes());
      }
    }
    return confirmed.stream().map(History.Result::key).toList();
  }

  /**
   * Whether a confirmation can be trusted to claim w copies, so that a shortfall is a new fault.
   */
  private boolean isJudged() {
    return !history.wasEmptied()
        && !evidence.hasShortfall()
        && !evidence.outage().isDecided(store.file.topology().followers());
  }

  /** A follower may queue a write while it fetches those before it, so it gets time to apply it. */
  private void checkCopies(History.Result result) throws TargetException {
    String key = result.key();
    List<StoreNode> lacking = history.shortfall(result);
    Deadline deadline = Deadline.after(store.file.settle);
    boolean last = false;
    while (history.isShort(lacking) && !last) {
      if (isKnownFault(result, lacking)) {
        return;
      }
      last = deadline.hasPassed();
      store.client.pause(StoreClient.POLL);
      // A write that got no response may have replaced the value since.
      Map<String, String> leader =
          history.read(List.of(store.leader()), List.of(key)).nodes().get(Snapshot.LEADER);
      lacking = leader == null ? List.of() : history.lacking(key, leader.get(key), lacking);
    }
    if (!history.isShort(lacking)) {
      return;
    }
    Snapshot state = history.read(store.nodes(), List.of(key));
    if (!state.lost(history.log).isEmpty()) {
      // The leader itself is wrong, which the history reports.
      return;
    }
    if (result.isDelete()) {
      evidence.deletes().add(store.quorum(), false, state, history.log);
    } else if (followsRefusal(lacking)) {
      evidence.agreement().addLostAfterRefusal(store.quorum(), key, state, history.log);
    } else {
      evidence.addLostAfterRestart(store.quorum(), outage.name(), key, state, history.log);
    }
  }

  private boolean isKnownFault(History.Result result, List<StoreNode> lacking) {
    return result.isDelete()
        ? evidence.deletes().hasFailed()
        : followsRefusal(lacking) && evidence.agreement().hasFailed();
  }

  /** Whether the refusals, and not the restart, explain which followers lack a write. */
  private boolean followsRefusal(List<StoreNode> lacking) {
    return needsAll && lacking.stream().anyMatch(outage.others()::contains);
  }
}
