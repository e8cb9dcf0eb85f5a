/** Lets a sweep measure and check a store other than Quorate, which a target file describes. */
@NullMarked
package io.quorate.loadgen.grader.external;

import org.jspecify.annotations.NullMarked;
