package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyRange;
import io.quorate.core.store.Store;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares the store of one process with the ledger of the leadership that the process has entered.
 * The store must have all versions through the applied one, and nothing that the leadership does
 * not hold. A listing must return exactly the keys that have a value.
 */
final class StoreMonitor {

  private static final Key NO_KEY = Key.of("");

  private final SimWorld world;
  private final NodeState state;
  private final InstallMonitor installs;
  private final String name;
  private final List<Key> keys;
  private final List<Key> keysInOrder;
  private Leadership entered = Leadership.NONE;
  private @Nullable Ledger ledger;
  private long applied;

  /**
   * Per key: the newest entry held in this epoch, or the delete that explains why there is none.
   */
  private final Revision[] newest;

  private final boolean[] tombstone;

  /** Per key: how many of its writes in the ledger are at or below the applied version. */
  private final int[] passed;

  /** Two bits per key: whether it has an entry, and whether that is a tombstone. */
  private final BitSet kinds = new BitSet();

  StoreMonitor(SimWorld world, NodeState state, InstallMonitor installs, String name) {
    this.world = world;
    this.state = state;
    this.installs = installs;
    this.name = name;
    this.keys = world.oracle.keys;
    this.keysInOrder = keys.stream().sorted().toList();
    this.newest = new Revision[keys.size()];
    this.tombstone = new boolean[keys.size()];
    this.passed = new int[keys.size()];
    reset();
  }

  private void reset() {
    Arrays.fill(newest, Revision.NONE);
    Arrays.fill(tombstone, false);
    Arrays.fill(passed, 0);
    applied = 0;
  }

  /**
   * @param entries the store's newest entry of each key
   */
  void check(IntFunction<@Nullable Entry> entries) {
    checkListed(entries);
    enterLedger();
    if (state.epochState().isAbandoned() && installs.mustBeIntact(state)) {
      throw new InvariantViolation(
          Invariant.OTHER_LEADERSHIP, name + " is complete, but has no leadership's state");
    }
    Ledger present = ledger;
    if (present == null || !installs.mustBeIntact(state)) {
      return;
    }
    long nowApplied = state.appliedVersion();
    if (nowApplied < applied || nowApplied > present.appended()) {
      throw new InvariantViolation(
          Invariant.APPLIED_IS_A_PREFIX,
          name + " applied through " + applied + ", then through " + nowApplied);
    }
    applied = nowApplied;
    boolean exact = state.votedFor().equals(present.leadership);
    for (int key = 0; key < keys.size(); key++) {
      check(key, entries.apply(key), present, exact);
    }
  }

  /** Lists the keys whenever one has come or gone. */
  private void checkListed(IntFunction<@Nullable Entry> entries) {
    BitSet before = (BitSet) kinds.clone();
    for (int key = 0; key < keys.size(); key++) {
      Entry entry = entries.apply(key);
      kinds.set(2 * key, entry != null);
      kinds.set(2 * key + 1, entry != null && entry.isTombstone());
    }
    if (!kinds.equals(before)) {
      checkListed();
    }
  }

  private void checkListed() {
    Store store = state.store();
    KeyPage page =
        KeyPage.of(store, new KeyRange(NO_KEY, NO_KEY), keys.size() + 1, KeyPage.Visibility.NEWEST);
    int listed = 0;
    for (Key key : keysInOrder) {
      Entry held = store.newest(key);
      boolean expected = held != null && !held.isTombstone();
      boolean isListed = listed < page.items().size() && page.items().get(listed).key().equals(key);
      if (expected != isListed) {
        String verb = isListed ? " lists " : " does not list ";
        throw new InvariantViolation(
            Invariant.LISTED, name + verb + key + ", of all: " + names(page));
      }
      listed += isListed ? 1 : 0;
    }
    if (listed < page.items().size()) {
      throw new InvariantViolation(
          Invariant.LISTED, name + " lists an unknown key: " + names(page));
    }
  }

  private static List<Key> names(KeyPage page) {
    return page.items().stream().map(KeyPage.Item::key).toList();
  }

  private void enterLedger() {
    Leadership now = state.epochState().leadership();
    if (now.equals(entered)) {
      return;
    }
    boolean held = Arrays.stream(newest).anyMatch(each -> !each.equals(Revision.NONE));
    entered = now;
    reset();
    ledger = world.oracle.ledger(now);
    boolean asCandidate = !state.votedFor().equals(now);
    world.oracle.uncleanFlags.onEntered(name, state.epochState());
    boolean elected = world.plan.durable() || (ledger != null && ledger.ballot.isElection());
    if (held && !asCandidate && !elected) {
      throw new InvariantViolation(
          Invariant.OTHER_LEADERSHIP, name + " changed to " + now + " while it held data");
    }
    if (ledger == null && !now.isAbandoned()) {
      throw new InvariantViolation(
          Invariant.OTHER_LEADERSHIP, name + " entered an unknown leadership: " + now);
    }
  }

  private void check(int key, @Nullable Entry held, Ledger present, boolean exact) {
    List<ClientWrite> writes = present.ofKey(key);
    while (passed[key] < writes.size() && writes.get(passed[key]).revision.version() <= applied) {
      passed[key]++;
    }
    ClientWrite own = passed[key] == 0 ? null : writes.get(passed[key] - 1);
    Entry inherited = own == null ? present.inherited(key) : null;
    Revision expected =
        own != null ? own.revision : inherited != null ? inherited.revision() : Revision.NONE;
    boolean expectedPresent =
        own != null ? !own.isDelete() : inherited != null && !inherited.isTombstone();

    if (held == null) {
      checkAbsent(key, expected, expectedPresent, present);
    } else {
      checkHeld(key, expected, held, present, exact);
    }
  }

  /** A missing key was never written, or was deleted at or below the applied version. */
  private void checkAbsent(int key, Revision expected, boolean expectedPresent, Ledger present) {
    if (expectedPresent) {
      throw new InvariantViolation(
          Invariant.APPLIED_IS_A_PREFIX,
          name + ", applied through " + applied + ", lacks key" + key + " @" + expected);
    }
    boolean oldDelete = tombstone[key] && newest[key].epoch() < present.leadership.epoch();
    if (newest[key].compareTo(expected) > 0 && !oldDelete) {
      throw new InvariantViolation(
          Invariant.NEWER_STAYS,
          name + " lost key" + key + " @" + newest[key] + ", expected @" + expected);
    }
    newest[key] = expected;
    if (tombstone[key]) {
      world.events.record(SimEvent.TOMBSTONE_COLLECTED);
    }
    tombstone[key] = false;
  }

  private void checkHeld(int key, Revision expected, Entry held, Ledger present, boolean exact) {
    Revision revision = held.revision();
    if (revision.compareTo(newest[key]) < 0) {
      throw new InvariantViolation(
          Invariant.NEWER_STAYS,
          name + " had key" + key + " @" + newest[key] + ", now @" + revision);
    }
    if (revision.compareTo(expected) < 0) {
      throw new InvariantViolation(
          Invariant.APPLIED_IS_A_PREFIX,
          name + ", applied through " + applied + ", has @" + revision + " and lacks @" + expected);
    }
    if (exact && revision.epoch() == present.leadership.epoch()) {
      present.require(key, held, name);
    } else {
      world.oracle.require(key, held, name);
      if (exact && !revision.equals(expected) && !held.isTombstone()) {
        throw new InvariantViolation(
            Invariant.ENTERED_EXACTLY,
            name
                + " in "
                + present.leadership
                + " has key"
                + key
                + " @"
                + revision
                + ", expected @"
                + expected);
      }
    }
    newest[key] = revision;
    tombstone[key] = held.isTombstone();
  }
}
