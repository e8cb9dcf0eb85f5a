/** Sends the writes of a leader to its followers, and tracks what each of them holds. */
@NullMarked
package io.quorate.core.replicate;

import org.jspecify.annotations.NullMarked;
