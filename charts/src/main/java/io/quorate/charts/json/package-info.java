/** The JSON mapping of the chart, load and benchmark tools. */
@NullMarked
package io.quorate.charts.json;

import org.jspecify.annotations.NullMarked;
