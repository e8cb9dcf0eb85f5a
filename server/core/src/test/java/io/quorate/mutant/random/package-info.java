/**
 * Mutants that nobody chose: each negates one condition of the core, or deletes one statement.
 * {@link io.quorate.mutant.random.RandomMutants} is the entry point.
 */
@NullMarked
package io.quorate.mutant.random;

import org.jspecify.annotations.NullMarked;
