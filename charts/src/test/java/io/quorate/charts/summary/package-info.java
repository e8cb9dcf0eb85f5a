@NullMarked
package io.quorate.charts.summary;

import org.jspecify.annotations.NullMarked;
