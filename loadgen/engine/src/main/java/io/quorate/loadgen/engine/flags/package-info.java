/** Parses the values of the commands' flags. */
@NullMarked
package io.quorate.loadgen.engine.flags;

import org.jspecify.annotations.NullMarked;
