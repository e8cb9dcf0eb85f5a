/** A sweep's results, on the terminal and in files. */
@NullMarked
package io.quorate.loadgen.engine.sweep.report;

import org.jspecify.annotations.NullMarked;
