/** Writes one key, with the options and responses that all writes share. */
@NullMarked
package io.quorate.http.keys.write;

import org.jspecify.annotations.NullMarked;
