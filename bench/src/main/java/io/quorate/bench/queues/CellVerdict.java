package io.quorate.bench.queues;

import java.util.Locale;

/** How this build did in a cell, from worst to best. */
enum CellVerdict {
  /** A call failed, and none of the other build did. A failed burst always counts. */
  FAILS,

  /** This build took too long, compared with the other. */
  SLOWER,

  /** A burst took too long, compared with its earliest confirmation. */
  ABOVE_LIMIT,

  /** The mean is too high, but by less than noise can explain. */
  UNCLEAR,

  BOTH_FAIL,
  MET;

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
