package io.quorate.charts;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.charts.json.Expect;
import io.quorate.charts.json.Min;
import java.util.List;

/**
 * Follower staleness at one write quorum: what a read at a random follower returns right after a
 * write is acknowledged.
 *
 * @param reads how many writes were probed, each at one follower
 * @param stale how many of them an immediate read missed
 * @param timeToVisible microseconds from the acknowledgement until the write was visible at the
 *     follower; 0 if it was visible at once
 * @param spectrum enough of that distribution to draw it, by rising percentile below 100
 */
public record Staleness(
    @Min(1) int quorum,
    @Min(1) long reads,
    long stale,
    @JsonProperty("latency") Sweep.Latency timeToVisible,
    List<Sweep.Point> spectrum) {

  /** Refuses more stale reads than reads, and none at all. */
  public Staleness {
    spectrum = List.copyOf(spectrum);
    Expect.inRange("/reads", reads, 1, Long.MAX_VALUE);
    Expect.inRange("/stale", stale, 0, reads);
  }

  /** Share of the reads that were stale, 0 to 1. */
  public double staleShare() {
    return (double) stale / reads;
  }
}
