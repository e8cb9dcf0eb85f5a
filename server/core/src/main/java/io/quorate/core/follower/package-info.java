/** How a node handles the requests of a leader or a candidate. */
@NullMarked
package io.quorate.core.follower;

import org.jspecify.annotations.NullMarked;
