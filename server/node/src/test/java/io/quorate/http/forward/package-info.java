/** Tests of requests that a follower forwards to the leader. */
@NullMarked
package io.quorate.http.forward;

import org.jspecify.annotations.NullMarked;
