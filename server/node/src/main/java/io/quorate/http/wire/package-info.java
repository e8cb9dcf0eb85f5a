/**
 * Connection handling: routing and dispatch, response ordering, and limits on the resources and
 * time that clients use.
 */
@NullMarked
package io.quorate.http.wire;

import org.jspecify.annotations.NullMarked;
