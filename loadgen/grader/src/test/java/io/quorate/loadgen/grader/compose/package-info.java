@NullMarked
package io.quorate.loadgen.grader.compose;

import org.jspecify.annotations.NullMarked;
