/** Messages between nodes, byte by byte. */
@NullMarked
package io.quorate.peer.format;

import org.jspecify.annotations.NullMarked;
