package io.quorate.loadgen.engine.load;

import org.jspecify.annotations.Nullable;

/**
 * How a run of a load ended.
 *
 * @param seconds the time by which to divide the requests for their rate; see {@link ClosedLoop}
 *     and {@link ResumableSchedule}
 * @param rateReached according to {@link RateCheck}; null for a closed loop
 * @param cutShort why it ended before its quota was used up, or null if it did not
 */
public record RunResult(double seconds, @Nullable Boolean rateReached, @Nullable String cutShort) {}
