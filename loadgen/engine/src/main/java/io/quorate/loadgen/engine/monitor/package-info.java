/** Waits for a running load, and shows its progress on a terminal. */
@NullMarked
package io.quorate.loadgen.engine.monitor;

import org.jspecify.annotations.NullMarked;
