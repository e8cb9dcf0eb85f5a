/** Starts and stops a node: the process around the state machine {@link io.quorate.core.Node}. */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
