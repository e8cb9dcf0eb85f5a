/** Runs a sweep over the write quorums: the warm-up, then the passes in interleaved blocks. */
@NullMarked
package io.quorate.loadgen.engine.sweep;

import org.jspecify.annotations.NullMarked;
