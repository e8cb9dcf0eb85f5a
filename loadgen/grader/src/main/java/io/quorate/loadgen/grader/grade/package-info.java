/** Runs a student's Compose project apart from its folder, and from all other projects. */
@NullMarked
package io.quorate.loadgen.grader.grade;

import org.jspecify.annotations.NullMarked;
