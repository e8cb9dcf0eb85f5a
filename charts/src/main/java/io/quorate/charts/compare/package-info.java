/** Compares two sweeps: differences, a table, regressions and charts. */
@NullMarked
package io.quorate.charts.compare;

import org.jspecify.annotations.NullMarked;
