/**
 * Finds the damage that a mistake does, such as a lost write or a stale read. Start at {@code
 * Oracle}, which sees each step of a node and each response, and calls the {@code *Check} classes.
 * The {@code *Monitor} classes inspect the state of one process. A failed check throws an {@code
 * InvariantViolation}.
 *
 * <p>The checks rely on their own records, and not on what a node believes: a {@code Ledger} for
 * each leadership, and a {@code Ballot} for each election. The package {@code rules} finds the
 * mistake itself, and {@code phases} checks that the cluster makes progress.
 */
@NullMarked
package io.quorate.core.sim.checks;

import org.jspecify.annotations.NullMarked;
