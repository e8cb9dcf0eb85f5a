@NullMarked
package io.quorate.charts.draw;

import org.jspecify.annotations.NullMarked;
