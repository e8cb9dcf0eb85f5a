package io.quorate.core.election;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.QuorumPolicy;
import org.jspecify.annotations.Nullable;

/**
 * One voter's settings, and how recent they are.
 *
 * @param policy the policy that they are stored with
 * @param enteredEpoch orders the settings of a cluster without a policy
 */
record StoredSettings(ClusterSettings settings, QuorumPolicy policy, long enteredEpoch) {
  /** The other settings if they are newer; else these. */
  StoredSettings orNewer(@Nullable StoredSettings other) {
    return other != null && other.isNewerThan(this) ? other : this;
  }

  private boolean isNewerThan(StoredSettings other) {
    return (policy.isSet() || other.policy.isSet())
        ? policy.isNewerThan(other.policy)
        : enteredEpoch > other.enteredEpoch;
  }
}
