@NullMarked
package io.quorate.loadgen.sweep.statistics;

import org.jspecify.annotations.NullMarked;
