/** Opens connections to other nodes: name lookup, choice of address, and TLS. */
@NullMarked
package io.quorate.peer.connect;

import org.jspecify.annotations.NullMarked;
