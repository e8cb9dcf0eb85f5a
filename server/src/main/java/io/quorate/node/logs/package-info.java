/** Logging to standard error, as text or JSON. */
@NullMarked
package io.quorate.node.logs;

import org.jspecify.annotations.NullMarked;
