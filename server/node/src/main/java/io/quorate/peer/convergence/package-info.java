/**
 * Digests of what nodes hold, and the comparison that proves them equal or names the keys that
 * differ.
 */
@NullMarked
package io.quorate.peer.convergence;

import org.jspecify.annotations.NullMarked;
