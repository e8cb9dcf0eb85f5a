/** Compares the verdicts of the history checker with those of an independent one. */
@NullMarked
package io.quorate.it.history;

import org.jspecify.annotations.NullMarked;
