/** Forwards requests to the leader, for clients that do not follow redirects. */
@NullMarked
package io.quorate.http.forward;

import org.jspecify.annotations.NullMarked;
