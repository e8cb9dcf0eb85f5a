/** Immutable reports of the core: its state for status and metrics, and outcomes of requests. */
@NullMarked
package io.quorate.core.view;

import org.jspecify.annotations.NullMarked;
