package io.quorate.loadgen.load;

import org.jspecify.annotations.Nullable;

/**
 * How a run of a load ended.
 *
 * @param seconds closed loop: from the first request to each worker's last response, on average;
 *     open loop: from the start of the schedule to the last response
 * @param rateReached according to {@link RateCheck}; null for a closed loop
 * @param cutShort why it ended before its quota was used up, or null if it did not
 */
public record RunResult(double seconds, @Nullable Boolean rateReached, @Nullable String cutShort) {}
