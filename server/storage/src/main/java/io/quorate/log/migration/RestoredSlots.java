package io.quorate.log.migration;

import io.quorate.core.state.NodeState;
import io.quorate.core.store.ClientSlots;

/**
 * The client slots in a directory whose format has no sequenced writes. Release 1.0 has restored
 * them from the backup of a later release, without knowing them. Only some nodes of such a cluster
 * have them, so a retry would get another result from each leader.
 */
public final class RestoredSlots {

  private static final int FIRST_FORMAT_WITH_SEQUENCES = 7;

  private RestoredSlots() {}

  /**
   * Drops such slots from the state that was replayed from a directory of this format.
   *
   * @return whether there were any. The directory still has them, so a snapshot must replace its
   *     log before its format is raised
   */
  public static boolean drop(int format, NodeState state) {
    ClientSlots slots = state.store().clientSlots();
    if (format >= FIRST_FORMAT_WITH_SEQUENCES || !slots.isInUse()) {
      return false;
    }
    slots.clear();
    return true;
  }
}
