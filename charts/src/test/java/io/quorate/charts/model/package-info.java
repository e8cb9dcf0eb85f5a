@NullMarked
package io.quorate.charts.model;

import org.jspecify.annotations.NullMarked;
