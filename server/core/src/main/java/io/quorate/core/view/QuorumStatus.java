package io.quorate.core.view;

import io.quorate.core.data.QuorumPolicy;

/**
 * An immutable view of a cluster's quorum settings.
 *
 * @param minimum the minimum write quorum
 * @param mode who chooses the minimum
 * @param automaticDefault whether the default write quorum follows the number of nodes
 */
public record QuorumStatus(int minimum, QuorumPolicy.Mode mode, boolean automaticDefault) {
  /**
   * The status under this policy.
   *
   * @param configuredMinimum applies if the cluster has no policy
   */
  public static QuorumStatus of(QuorumPolicy policy, int configuredMinimum) {
    return new QuorumStatus(
        policy.minimumOr(configuredMinimum), policy.mode(), policy.automaticDefault());
  }
}
