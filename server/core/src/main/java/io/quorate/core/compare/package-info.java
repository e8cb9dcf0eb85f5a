/** Compares the replicas range by range while writes go on, and names the nodes that differ. */
@NullMarked
package io.quorate.core.compare;

import org.jspecify.annotations.NullMarked;
