/**
 * Mutants that nobody chose: each negates one condition of the core. {@link
 * io.quorate.mutant.negation.NegatedConditions} is the entry point.
 */
@NullMarked
package io.quorate.mutant.negation;

import org.jspecify.annotations.NullMarked;
