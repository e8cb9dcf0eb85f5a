/** The endpoint for requests from other nodes. */
@NullMarked
package io.quorate.http.peer;

import org.jspecify.annotations.NullMarked;
