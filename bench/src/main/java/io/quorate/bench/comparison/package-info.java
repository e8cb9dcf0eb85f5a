/** The runner and the report of {@code --against}, {@code --queues} and {@code --features}. */
@NullMarked
package io.quorate.bench.comparison;

import org.jspecify.annotations.NullMarked;
