/**
 * Mutation testing: faults injected into the production sources, which the simulators must catch.
 */
@NullMarked
package io.quorate.mutant;

import org.jspecify.annotations.NullMarked;
