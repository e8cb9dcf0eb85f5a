@NullMarked
package io.quorate.bench.latency;

import org.jspecify.annotations.NullMarked;
