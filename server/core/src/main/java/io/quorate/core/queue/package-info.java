/** The one queue in which writes wait before they have a version. Start at {@code WriteQueue}. */
@NullMarked
package io.quorate.core.queue;

import org.jspecify.annotations.NullMarked;
