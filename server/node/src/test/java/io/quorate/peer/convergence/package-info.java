@NullMarked
package io.quorate.peer.convergence;

import org.jspecify.annotations.NullMarked;
