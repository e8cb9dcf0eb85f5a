/** What a sweep prints while it runs. */
@NullMarked
package io.quorate.loadgen.engine.sweep.progress;

import org.jspecify.annotations.NullMarked;
