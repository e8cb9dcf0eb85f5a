/** Text summaries of a sweep for a terminal: the headline, tables and the quorum recommendation. */
@NullMarked
package io.quorate.charts.summary;

import org.jspecify.annotations.NullMarked;
