/** Nodes with a small heap, under the requests that retain the most of it. */
@NullMarked
package io.quorate.it.memory;

import org.jspecify.annotations.NullMarked;
