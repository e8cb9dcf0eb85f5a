/**
 * What a leader does with writes: it admits them, assigns each its version, sends them to the
 * followers and confirms them once they have their quorum.
 */
@NullMarked
package io.quorate.core.leader;

import org.jspecify.annotations.NullMarked;
