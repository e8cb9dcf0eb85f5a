/** What a sweep needs from the store that it measures. */
@NullMarked
package io.quorate.loadgen.engine.sweep.store;

import org.jspecify.annotations.NullMarked;
