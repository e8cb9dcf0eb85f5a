/** Immutable views of a leader's state, for status and metrics. */
@NullMarked
package io.quorate.core.view;

import org.jspecify.annotations.NullMarked;
