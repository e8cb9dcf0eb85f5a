/** What a sweep prints while it runs. */
@NullMarked
package io.quorate.loadgen.sweep.progress;

import org.jspecify.annotations.NullMarked;
