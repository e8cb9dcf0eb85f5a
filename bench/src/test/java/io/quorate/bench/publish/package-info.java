/** Generates the published figures from {@code bench/published/bench.json}, and checks them. */
@NullMarked
package io.quorate.bench.publish;

import org.jspecify.annotations.NullMarked;
