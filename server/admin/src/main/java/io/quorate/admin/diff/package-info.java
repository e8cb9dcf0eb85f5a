/** Compares two sets of keys, for {@code quorate diff}. */
@NullMarked
package io.quorate.admin.diff;

import org.jspecify.annotations.NullMarked;
