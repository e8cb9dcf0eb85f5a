/** Waits for a running load, and shows its progress on a terminal. */
@NullMarked
package io.quorate.loadgen.monitor;

import org.jspecify.annotations.NullMarked;
