package io.quorate.core.role;

import io.quorate.core.data.Membership;
import io.quorate.core.state.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a starting node's configured membership with its stored one.
 *
 * @param configured the configured membership, corrected by the stored one; null unless the node is
 *     configured to lead
 * @param stored the stored membership with the configured settings; null if the node is new or
 *     freshly restored
 * @param readdressed the configured nodes, if they may be the stored ones at new addresses; else
 *     null
 */
record StartupMembership(
    @Nullable Membership configured,
    @Nullable Membership stored,
    @Nullable Membership readdressed) {

  /**
   * @param keepsQuorum whether no write quorum is configured, so that the stored one stays
   */
  static StartupMembership of(
      @Nullable Membership configured, boolean keepsQuorum, NodeState state) {
    boolean isNew = state.isUninitialised() || state.clusterIdentity().get().isFreshlyRestored();
    Membership stored = isNew ? null : state.membership();
    if (stored == null || configured == null) {
      return new StartupMembership(configured, stored, null);
    }
    Membership updated =
        keepsQuorum
            ? stored.with(
                stored.writeQuorum(), configured.minDelayNanos(), configured.maxDelayNanos())
            : stored.withSettingsOf(configured);
    if (stored.config().epoch() > 0) {
      return new StartupMembership(updated, updated, null);
    }
    Membership listed =
        configured
            .with(updated.writeQuorum(), updated.minDelayNanos(), updated.maxDelayNanos())
            .with(updated.policy());
    if (stored.hasOthers(configured.others())) {
      return new StartupMembership(listed, updated, null);
    }
    // Other nodes use the stored list, so a different one could elect a second leader. A quorum
    // that was configured for a list of another length is ignored along with that list.
    return stored.urls().size() == configured.urls().size()
        ? new StartupMembership(updated, updated, listed)
        : new StartupMembership(stored, stored, null);
  }
}
