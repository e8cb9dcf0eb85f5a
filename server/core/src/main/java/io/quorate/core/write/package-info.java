/**
 * The life of a write on the leader, from its admission to its confirmation. Start at {@code
 * Proposer}. {@code ConfirmationRule} says when a write is confirmed.
 */
@NullMarked
package io.quorate.core.write;

import org.jspecify.annotations.NullMarked;
