@NullMarked
package io.quorate.charts.compare;

import org.jspecify.annotations.NullMarked;
