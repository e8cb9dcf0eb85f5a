/** Draws curves with JFreeChart as SVG and PNG, in one style and with a bundled font. */
@NullMarked
package io.quorate.charts.draw;

import org.jspecify.annotations.NullMarked;
