/**
 * Reads the newest snapshot and the log after it, distinguishes a torn end from corruption, and
 * repairs the tail.
 */
@NullMarked
package io.quorate.log.recovery;

import org.jspecify.annotations.NullMarked;
