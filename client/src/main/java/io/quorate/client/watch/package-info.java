/** Shares streams of events among the watches of a client. */
@NullMarked
package io.quorate.client.watch;

import org.jspecify.annotations.NullMarked;
