@NullMarked
package io.quorate.loadgen.grader.grade;

import org.jspecify.annotations.NullMarked;
