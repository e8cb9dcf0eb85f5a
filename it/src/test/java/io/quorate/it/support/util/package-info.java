/** Runs commands and the packaged jars, allocates ports, and polls conditions. */
@NullMarked
package io.quorate.it.support.util;

import org.jspecify.annotations.NullMarked;
