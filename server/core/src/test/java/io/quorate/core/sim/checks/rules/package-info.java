/**
 * Checks each vote, acknowledgement and restart against the rules in docs/internals/rules.md,
 * whether or not any damage follows. {@code Rules} lists the checks. Each is an {@code Observer}
 * and changes nothing, so a seed has the same events without them.
 */
@NullMarked
package io.quorate.core.sim.checks.rules;

import org.jspecify.annotations.NullMarked;
