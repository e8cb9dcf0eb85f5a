@NullMarked
package io.quorate.loadgen.engine.sweep.statistics;

import org.jspecify.annotations.NullMarked;
