/** Reads one key, on the leader or a follower. */
@NullMarked
package io.quorate.http.keys.read;

import org.jspecify.annotations.NullMarked;
