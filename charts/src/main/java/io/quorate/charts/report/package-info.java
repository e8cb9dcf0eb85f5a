/** The files of a sweep's report: the HTML page, its tables and the CSV summary. */
@NullMarked
package io.quorate.charts.report;

import org.jspecify.annotations.NullMarked;
