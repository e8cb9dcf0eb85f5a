package io.quorate.core.role;

import io.quorate.core.data.Membership;
import io.quorate.core.state.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a starting node's configured membership with its stored one.
 *
 * @param configured the configured membership, corrected by the stored one; null unless the node is
 *     configured to lead
 * @param stored the stored membership; null if the node is new or freshly restored
 * @param readdressed the configured nodes, if they may be the stored ones at new addresses; else
 *     null
 */
record StartupMembership(
    @Nullable Membership configured,
    @Nullable Membership stored,
    @Nullable Membership readdressed) {

  static StartupMembership of(@Nullable Membership configured, NodeState state) {
    boolean isNew = state.isUninitialised() || state.clusterIdentity().get().isFreshlyRestored();
    Membership stored = isNew ? null : state.membership();
    if (stored == null || configured == null) {
      return new StartupMembership(configured, stored, null);
    }
    if (stored.config().epoch() > 0) {
      return new StartupMembership(stored, stored, null);
    }
    Membership listed =
        configured
            .with(stored.settings())
            .with(stored.policy())
            .with(stored.zoning().restrictedTo(configured.urls()));
    if (stored.hasOthers(configured.others())) {
      return new StartupMembership(listed, stored, null);
    }
    // Other nodes use the stored list, so a different one could elect a second leader.
    return new StartupMembership(
        stored, stored, stored.urls().size() == configured.urls().size() ? listed : null);
  }
}
