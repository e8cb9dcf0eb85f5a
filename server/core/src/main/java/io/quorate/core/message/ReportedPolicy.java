package io.quorate.core.message;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The quorum policy that a node stores.
 *
 * @param settings the settings that it stores with the policy; null if it has none
 */
public record ReportedPolicy(QuorumPolicy policy, @Nullable ClusterSettings settings) {

  /** The policy of a node with this membership, or with none. */
  public static ReportedPolicy of(@Nullable Membership stored) {
    return stored == null
        ? new ReportedPolicy(QuorumPolicy.NONE, null)
        : new ReportedPolicy(stored.policy(), stored.settings());
  }
}
