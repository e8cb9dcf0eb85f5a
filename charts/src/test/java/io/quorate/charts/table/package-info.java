@NullMarked
package io.quorate.charts.table;

import org.jspecify.annotations.NullMarked;
