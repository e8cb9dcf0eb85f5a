package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.loadgen.engine.cluster.DelayRange;

/**
 * The values of the flags that the user leaves out.
 *
 * @param connections of the loaded pass
 * @param delay of the sweep's own cluster
 * @param blocks the most of a loaded or open pass
 */
record SweepPreset(int writes, int connections, int keys, DelayRange delay, int blocks) {
  /** With many connections, each block begins with a burst, so there are few blocks. */
  static final SweepPreset DEFAULT = new SweepPreset(10_000, 20, 100, DelayRange.DEFAULT, 20);

  /**
   * The lab's experiment. Its passes are never extended, so it takes more turns to compare them.
   */
  static final SweepPreset EXPERIMENT = new SweepPreset(10_000, 20, 100, DelayRange.DEFAULT, 80);

  /** The variant of the assignment with few writes and long delays. */
  static final SweepPreset LAB =
      new SweepPreset(100, 10, 10, new DelayRange(0, 1_000), DEFAULT.blocks);

  /** Another store may take 10 ms for a write. One connection then needs some 10 s a quorum. */
  static SweepPreset forOtherStore(Topology delays) {
    double eachMs = 10 + (delays.minMs() + delays.maxMs()) / 2;
    int writes = 50 * (int) Math.ceil(10_000 / eachMs / 50);
    return new SweepPreset(
        writes, DEFAULT.connections, DEFAULT.keys, DelayRange.of(delays), DEFAULT.blocks);
  }
}
