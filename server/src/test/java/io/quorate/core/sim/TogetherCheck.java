package io.quorate.core.sim;

import io.quorate.core.data.Append;
import io.quorate.core.data.Mutation;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.store.Entry;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A write of several keys stays together: in messages, in each node's state, and in what confirmed
 * reads show, between any two steps.
 */
final class TogetherCheck {

  private final Oracle oracle;

  TogetherCheck(Oracle oracle) {
    this.oracle = oracle;
  }

  /** An append leaves its leader. */
  void sent(Append append) {
    Ledger ledger = oracle.ledger(append.leadership());
    List<Mutation> mutations = append.mutations();
    int rest = 0;
    for (Mutation mutation : mutations) {
      ClientWrite write = ledger == null ? null : ledger.get(mutation.version());
      if (write == null) {
        throw new PromiseBroken(Promise.ONLY_WHAT_WAS_WRITTEN, "sent, not appended: " + mutation);
      }
      int place = write.together.indexOf(write);
      rest = place == 0 && rest == 0 ? write.together.size() : rest;
      if (rest + place != write.together.size()) {
        throw new PromiseBroken(Promise.TOGETHER, write + " is sent alone: " + mutations);
      }
      rest--;
    }
    if (rest != 0) {
      throw new PromiseBroken(Promise.TOGETHER, "the end of a write is missing: " + mutations);
    }
  }

  /** Checks what confirmed reads show at a leader that serves. */
  void confirmed(Leader leader, Ledger ledger) {
    shown(
        ledger.leadership + " confirmed",
        key -> leader.store().confirmed(oracle.keys.get(key)),
        ledger,
        ledger.base);
  }

  /**
   * If a part of a write of this leadership above this version is shown, all of it must be, or
   * something newer.
   *
   * @param entries the entry shown for a key
   */
  void shown(String where, IntFunction<@Nullable Entry> entries, Ledger ledger, long above) {
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry entry = entries.apply(key);
      if (entry != null
          && entry.epoch() == ledger.leadership.epoch()
          && entry.version() > above
          && entry.version() <= ledger.appended()) {
        require(where, ledger.get(entry.version()), entries);
      }
    }
  }

  /** A leadership begins: each write that it has taken over must be complete. */
  void inherited(Ledger begun) {
    if (oracle.hasTwins()) {
      return;
    }
    long sinceEpoch = begun.losesPartsBelow();
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry entry = begun.inherited(key);
      if (entry != null && entry.epoch() >= sinceEpoch) {
        require(
            begun.leadership + " has taken over",
            oracle.require(key, entry, "what is taken over"),
            begun::inherited);
      }
    }
  }

  private void require(String where, ClientWrite write, IntFunction<@Nullable Entry> entries) {
    if (write.together.size() == 1) {
      return;
    }
    for (ClientWrite other : write.together) {
      Entry entry = entries.apply(other.key);
      if (entry == null ? !oracle.mayBeAbsent(other) : !other.isIn(entry)) {
        throw new PromiseBroken(
            Promise.TOGETHER,
            where
                + " shows "
                + write
                + " and not "
                + other
                + ", but "
                + (entry == null ? null : entry.revision()));
      }
    }
  }
}
