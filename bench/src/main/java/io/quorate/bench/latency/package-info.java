/** Measures the latency of Quorate and other systems at steady rates, in an open loop. */
@NullMarked
package io.quorate.bench.latency;

import org.jspecify.annotations.NullMarked;
