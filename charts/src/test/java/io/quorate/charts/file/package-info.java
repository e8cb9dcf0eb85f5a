@NullMarked
package io.quorate.charts.file;

import org.jspecify.annotations.NullMarked;
