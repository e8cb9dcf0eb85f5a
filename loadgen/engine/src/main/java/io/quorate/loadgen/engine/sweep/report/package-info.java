/** A sweep's results, on the terminal and in files. */
@NullMarked
package io.quorate.loadgen.sweep.report;

import org.jspecify.annotations.NullMarked;
