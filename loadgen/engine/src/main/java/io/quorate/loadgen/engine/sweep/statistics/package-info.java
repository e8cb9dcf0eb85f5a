/** Percentiles and confidence intervals from the histograms of a pass. */
@NullMarked
package io.quorate.loadgen.engine.sweep.statistics;

import org.jspecify.annotations.NullMarked;
