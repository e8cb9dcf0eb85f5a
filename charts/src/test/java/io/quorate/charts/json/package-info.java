@NullMarked
package io.quorate.charts.json;

import org.jspecify.annotations.NullMarked;
