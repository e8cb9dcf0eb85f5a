/**
 * Small edits of the core's sources, by topic, which show that the checks can fail. Each mutant
 * names the invariant that must detect it. {@code RuleMutants} are for the checks of the rules, and
 * {@code DamageMutants} lists those that the oracle must find without them.
 *
 * <p>The package {@code io.quorate.mutant} compiles and runs the mutants.
 */
@NullMarked
package io.quorate.core.sim.mutants;

import org.jspecify.annotations.NullMarked;
