/** The results of a sweep: their file, predictions, charts, report and comparison. */
@NullMarked
package io.quorate.charts;

import org.jspecify.annotations.NullMarked;
