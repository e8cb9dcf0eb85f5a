/**
 * The last phases of a run, which check progress. Each takes a converged cluster, sets up one
 * situation, such as an {@code Outage} or a {@code Flood}, and requires the right service within a
 * bound of virtual time. {@code Simulation} chooses at most one for each run.
 */
@NullMarked
package io.quorate.core.sim.checks.phases;

import org.jspecify.annotations.NullMarked;
