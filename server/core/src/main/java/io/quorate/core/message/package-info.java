/** The messages between nodes, and the port through which the core sends them. */
@NullMarked
package io.quorate.core.message;

import org.jspecify.annotations.NullMarked;
