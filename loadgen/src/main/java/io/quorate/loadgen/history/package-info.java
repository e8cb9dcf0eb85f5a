/** Checks client histories for consistency violations. Uses neither HTTP nor threads. */
@NullMarked
package io.quorate.loadgen.history;

import org.jspecify.annotations.NullMarked;
