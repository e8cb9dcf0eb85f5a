/** Logging to standard error, as text or JSON, through a queue that never blocks a node. */
@NullMarked
package io.quorate.logging;

import org.jspecify.annotations.NullMarked;
