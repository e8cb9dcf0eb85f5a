/** Request decoding: heads, bodies and their timeouts. */
@NullMarked
package io.quorate.http.request;

import org.jspecify.annotations.NullMarked;
