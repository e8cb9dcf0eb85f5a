/** What a sweep needs from the store that it measures. */
@NullMarked
package io.quorate.loadgen.sweep.store;

import org.jspecify.annotations.NullMarked;
