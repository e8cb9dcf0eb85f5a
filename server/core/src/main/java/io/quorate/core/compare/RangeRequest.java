package io.quorate.core.compare;

import io.quorate.core.data.Leadership;
import java.util.List;

/**
 * A leader's request to compare a range.
 *
 * @param version the follower must have applied all versions through this one
 * @param sums the sum of the leader's hashes in each bucket of the range
 */
public record RangeRequest(Leadership leadership, long version, Range range, List<Long> sums) {

  public static final int MAX_BUCKETS = 256;
}
