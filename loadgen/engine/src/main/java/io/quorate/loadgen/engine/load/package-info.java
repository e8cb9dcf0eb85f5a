/** Requests in a closed or an open loop, and how long each took. */
@NullMarked
package io.quorate.loadgen.engine.load;

import org.jspecify.annotations.NullMarked;
