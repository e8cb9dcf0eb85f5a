@NullMarked
package io.quorate.charts.report;

import org.jspecify.annotations.NullMarked;
