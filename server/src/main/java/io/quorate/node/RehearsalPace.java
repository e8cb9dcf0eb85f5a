package io.quorate.node;

/** How much of the CPU the real node can spare for the {@link FailoverRehearsal}. */
enum RehearsalPace {
  /** The node is idle. */
  FULL,
  /** The node works for clients. */
  REDUCED,
  /** The rehearsal must end: a real failover may be under way, or start-up cannot wait longer. */
  STOPPED
}
