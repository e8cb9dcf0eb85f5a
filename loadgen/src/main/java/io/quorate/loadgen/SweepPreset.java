package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.loadgen.cluster.DelayRange;

/**
 * The values of the flags that the user leaves out.
 *
 * @param connections of the loaded pass
 * @param delay of the sweep's own cluster
 */
record SweepPreset(int writes, int connections, int keys, DelayRange delay) {
  static final SweepPreset DEFAULT = new SweepPreset(10_000, 20, 100, DelayRange.DEFAULT);

  /** The usual variant of the assignment. */
  static final SweepPreset LAB = new SweepPreset(100, 10, 10, new DelayRange(0, 1_000));

  /** Another store may take 10 ms for a write. One connection then needs some 10 s a quorum. */
  static SweepPreset forOtherStore(Topology delays) {
    double eachMs = 10 + (delays.minMs() + delays.maxMs()) / 2;
    int writes = 50 * (int) Math.ceil(10_000 / eachMs / 50);
    return new SweepPreset(writes, DEFAULT.connections, DEFAULT.keys, DelayRange.of(delays));
  }
}
