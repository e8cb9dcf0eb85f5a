package io.quorate.core.membership;

import org.jspecify.annotations.Nullable;

/**
 * An operator's request to change a cluster's quorum policy.
 *
 * @param minimum the minimum write quorum, or {@code MinimumQuorum.AUTOMATIC}; null to keep it
 * @param automaticDefault whether the default write quorum follows the number of nodes; null to
 *     keep that
 */
public record QuorumChange(@Nullable Integer minimum, @Nullable Boolean automaticDefault) {
  /** Changes nothing. */
  public static final QuorumChange NONE = new QuorumChange(null, null);
}
