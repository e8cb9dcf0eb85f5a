package io.quorate.loadgen;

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
}
