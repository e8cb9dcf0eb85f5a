/** Judges what was observed of another store. No I/O and no clock. */
@NullMarked
package io.quorate.loadgen.grader.verdict;

import org.jspecify.annotations.NullMarked;
