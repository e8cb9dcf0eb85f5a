/** The threads of a client, and the hand-off to the application's code. */
@NullMarked
package io.quorate.client.thread;

import org.jspecify.annotations.NullMarked;
