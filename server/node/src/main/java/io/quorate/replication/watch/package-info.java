/** The open watches of a node, each at its position in the core's feed. */
@NullMarked
package io.quorate.replication.watch;

import org.jspecify.annotations.NullMarked;
