/** Counts the keys and bytes of each folder. */
@NullMarked
package io.quorate.http.usage;

import org.jspecify.annotations.NullMarked;
