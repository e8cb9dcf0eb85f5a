/** The charts of one sweep, with their captions. */
@NullMarked
package io.quorate.charts.plot;

import org.jspecify.annotations.NullMarked;
