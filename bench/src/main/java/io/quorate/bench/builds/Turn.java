package io.quorate.bench.builds;

/**
 * What one cluster did during one period of load. CPU times are for each operation, user and
 * system.
 *
 * @param perSecond operations per second
 * @param leaderMicros the leader's CPU time without its JIT compilers, whose bursts would hide a
 *     small difference
 * @param clusterMicros the same for all nodes together
 * @param compilerMicros the CPU time of all nodes' JIT compilers
 */
record Turn(double perSecond, double leaderMicros, double clusterMicros, double compilerMicros) {

  /** The turns that both builds took at the same time. */
  record Pair(Turn own, Turn other) {}
}
