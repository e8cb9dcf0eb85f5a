/** Derives a target file from a student's Compose file. */
@NullMarked
package io.quorate.loadgen.grader.compose;

import org.jspecify.annotations.NullMarked;
