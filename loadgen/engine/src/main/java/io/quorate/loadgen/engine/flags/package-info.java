/** Parses the values of the commands' flags. */
@NullMarked
package io.quorate.loadgen.flags;

import org.jspecify.annotations.NullMarked;
