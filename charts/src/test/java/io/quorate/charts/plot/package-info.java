@NullMarked
package io.quorate.charts.plot;

import org.jspecify.annotations.NullMarked;
