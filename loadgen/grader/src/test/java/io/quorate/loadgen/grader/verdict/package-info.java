@NullMarked
package io.quorate.loadgen.grader.verdict;

import org.jspecify.annotations.NullMarked;
