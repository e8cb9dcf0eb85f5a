package io.quorate.core.identity;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides whether two nodes belong to different clusters. Both sides reach the same verdict. */
public final class ClusterConflict {

  private ClusterConflict() {}

  /** Why {@code node} must not talk to {@code other}, worded to follow its name; null if it may. */
  public static @Nullable String of(ClusterHeader node, ClusterHeader other) {
    ClusterIdentity its = node.identity();
    ClusterIdentity theirs = other.identity();
    if (wouldExpose(node, other)) {
      return "has no AUTH_FILE, so it would serve a secured cluster's data to anybody:"
          + " restore its security settings, or set UNSECURED_START=allow";
    }
    if (wouldExpose(other, node)) {
      return "is secured, and gives its data to no empty node without AUTH_FILE:"
          + " restore that node's security settings, or set UNSECURED_START=allow there";
    }
    if ((its.id() != 0 && its.id() == theirs.id()) || node.isBlank() || other.isBlank()) {
      return null;
    }
    if (its.isBinding() && theirs.isBinding()) {
      return "belongs to cluster "
          + its.hex()
          + ", not to "
          + theirs.hex()
          + ": correct its address or DATA_DIR, or empty its DATA_DIR to let it join";
    }
    if (its.isFreshlyRestored() && theirs.isBinding()) {
      return "was restored from a backup, and counts as empty in cluster "
          + theirs.hex()
          + ": its data is replaced once that cluster's leader serves; if none does, empty its DATA_DIR";
    }
    if (its.isBinding() && theirs.isFreshlyRestored()) {
      return "belongs to cluster "
          + its.hex()
          + ", which a restored node cannot lead: to restore the whole cluster, restore this node from the same backup, too";
    }
    if (Objects.equals(its.backup(), theirs.backup())
        || hasJoined(node, theirs)
        || hasJoined(other, its)) {
      return null;
    }
    if (its.backup() == null) {
      return "holds data from before the restore: restore it from the same backup, or empty its DATA_DIR";
    }
    return theirs.backup() == null
        ? "was restored from a backup, unlike its peer: restore all nodes from the same file, or none"
        : "was restored from another backup: restore all nodes from the same file";
  }

  /**
   * Whether a secured node would fill an empty one that serves anybody. A node with data is
   * accepted, so that a running cluster can be secured node by node.
   */
  private static boolean wouldExpose(ClusterHeader empty, ClusterHeader source) {
    return empty.clientAccess() == ClientAccess.UNAUTHENTICATED
        && empty.isBlank()
        && source.clientAccess() == ClientAccess.SECURED;
  }

  /** Whether the node joined the restored cluster while it ran a release that stores no ID. */
  private static boolean hasJoined(ClusterHeader node, ClusterIdentity restored) {
    return node.identity().equals(ClusterIdentity.NONE)
        && restored.firstEpoch() > 0
        && node.enteredEpoch() >= restored.firstEpoch();
  }
}
