/**
 * The cluster simulator: the replication core with a seeded network and virtual time. Start at
 * {@code Simulation}, which runs one seed in one thread. {@code SimulationTest} runs many seeds,
 * and the mutants. docs/internals/testing.md says how to extend each part.
 *
 * <ul>
 *   <li>{@code world} has the machines, disks, links and clocks that host the core.
 *   <li>{@code faults} breaks them, and has the operator.
 *   <li>{@code clients} writes, reads and watches.
 *   <li>{@code checks} throws if an invariant is violated.
 *   <li>{@code mutants} has edits of the core that the checks must detect.
 * </ul>
 */
@NullMarked
package io.quorate.core.sim;

import org.jspecify.annotations.NullMarked;
