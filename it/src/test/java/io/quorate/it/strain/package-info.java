/** Nodes as they are shipped, under several gradual faults at once. */
@NullMarked
package io.quorate.it.strain;

import org.jspecify.annotations.NullMarked;
