@NullMarked
package io.quorate.loadgen.grader.external;

import org.jspecify.annotations.NullMarked;
