/** The charts of one sweep and of a scaling benchmark, with their captions. */
@NullMarked
package io.quorate.charts.plot;

import org.jspecify.annotations.NullMarked;
