package io.quorate.core.sim;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Each write that a watch gets had its quorum, or was taken over by a leadership that serves. It is
 * never lost again, and the watch misses none.
 */
final class WatchCheck {

  private final SimWorld world;
  private final List<WatchClient> watches = new ArrayList<>();

  WatchCheck(SimWorld world) {
    this.world = world;
    SplittableRandom random = world.randomFor("watches");
    int all = random.nextInt(1, 4);
    for (int i = 0; i < all; i++) {
      watches.add(new WatchClient(world, random, this, -1));
    }
    watches.add(new WatchClient(world, random, this, random.nextInt(world.plan.keys())));
  }

  /** A watch that has not seen everything through this version; null if all have. */
  @Nullable WatchClient behind(long newest) {
    for (WatchClient watch : watches) {
      if (!watch.hasReached(newest)) {
        return watch;
      }
    }
    return null;
  }

  /** A node that has entered this leadership sends a write to a watch. */
  void received(String where, Leadership entered, Mutation event, Revision after) {
    List<ClientWrite> alike = writes(event);
    if (alike.isEmpty() || event.revision().compareTo(after) <= 0) {
      throw new PromiseBroken(Promise.WATCHED, where + ": " + event);
    }
    if (alike.stream().noneMatch(this::isConfirmed)) {
      throw new PromiseBroken(Promise.WATCHED, where + ": not confirmed: " + alike);
    }
    if (world.plan.durable()) {
      promise(alike.get(0), world.oracle.ledger(entered));
    }
  }

  /** No leadership later than that of the sending node may lose the write. */
  private void promise(ClientWrite write, @Nullable Ledger by) {
    if (write.required > 0 && by != null && !write.ledger.unclean && !by.unclean) {
      world.oracle.promise(write, by);
    }
  }

  private boolean isConfirmed(ClientWrite write) {
    if (world.oracle.hasHadQuorum(write)) {
      return true;
    }
    if (takenOverBy(write) == null) {
      return false;
    }
    world.tally.note(Happening.WATCHED_TAKEN_OVER);
    return true;
  }

  /** Without disks, an epoch may have two leaderships after all nodes were restarted. */
  private List<ClientWrite> writes(Mutation event) {
    List<ClientWrite> alike = new ArrayList<>();
    for (Ledger ledger : world.oracle.ledgers()) {
      if (ledger.leadership.epoch() == event.epoch()
          && event.version() > ledger.base
          && event.version() <= ledger.appended()) {
        ClientWrite write = ledger.get(event.version());
        if (world.oracle.keys.get(write.key).equals(event.key())
            && Arrays.equals(write.value, event.value())
            && write.isExpiry == event.attributes().expiry()) {
          alike.add(write);
        }
      }
    }
    return alike;
  }

  private @Nullable Ledger takenOverBy(ClientWrite write) {
    for (Ledger later : world.oracle.ledgers()) {
      if (later.served && later.leadership.epoch() > write.token.epoch()) {
        Entry inherited = later.inherited(write.key);
        if (inherited == null ? world.oracle.mayBeAbsent(write) : write.isIn(inherited)) {
          return later;
        }
      }
    }
    return null;
  }

  /**
   * A write between these two tokens that no watch may miss. That is a confirmed write that cannot
   * have been lost or, while there is no later leadership, any write, because writes are shown in
   * order.
   *
   * @param only the index of the wanted key; all keys if negative
   */
  @Nullable ClientWrite missedBetween(Revision after, Revision next, int only) {
    if (world.oracle.hasTwins()) {
      return null;
    }
    boolean later =
        world.oracle.ledgers().stream().anyMatch(each -> each.leadership.epoch() > next.epoch());
    for (Ledger ledger : world.oracle.ledgers()) {
      long epoch = ledger.leadership.epoch();
      if (epoch < after.epoch() || epoch > next.epoch()) {
        continue;
      }
      long first = epoch == after.epoch() ? Math.max(after.version(), ledger.base) : ledger.base;
      long end =
          epoch == next.epoch()
              ? Math.min(next.version() - 1, ledger.appended())
              : ledger.appended();
      for (long version = first + 1; version <= end; version++) {
        ClientWrite write = ledger.get(version);
        boolean due = (epoch == next.epoch() && !later) || isSafe(ledger, write);
        if ((only < 0 || write.key == only) && due) {
          return write;
        }
      }
    }
    return null;
  }

  private boolean isSafe(Ledger ledger, ClientWrite write) {
    boolean clean =
        world.oracle.ledgers().stream()
            .noneMatch(
                each -> each.unclean && each.leadership.epoch() >= ledger.leadership.epoch());
    return world.plan.durable()
        && clean
        && write.required > 0
        && (write.last().toldConfirmed || write.token.version() <= ledger.confirmedThrough);
  }
}
