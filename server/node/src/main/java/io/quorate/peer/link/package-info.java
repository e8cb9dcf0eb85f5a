/** One follower's connections: batches, injected delay, and how long each round trip takes. */
@NullMarked
package io.quorate.peer.link;

import org.jspecify.annotations.NullMarked;
