/** Nodes started as processes of this machine. */
@NullMarked
package io.quorate.loadgen.cluster;

import org.jspecify.annotations.NullMarked;
