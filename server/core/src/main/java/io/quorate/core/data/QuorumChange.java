package io.quorate.core.data;

import org.jspecify.annotations.Nullable;

/**
 * An operator's request to change a cluster's quorum policy.
 *
 * @param minimum the minimum write quorum, or {@link #AUTOMATIC}; null to keep it
 * @param automaticDefault whether the default write quorum follows the number of nodes; null to
 *     keep that
 */
public record QuorumChange(@Nullable Integer minimum, @Nullable Boolean automaticDefault) {
  /** In place of a fixed minimum: the leader chooses. */
  public static final int AUTOMATIC = 0;

  /** Changes nothing. */
  public static final QuorumChange NONE = new QuorumChange(null, null);
}
