/** What a node does with the messages of a leader or a candidate. */
@NullMarked
package io.quorate.core.follower;

import org.jspecify.annotations.NullMarked;
