/** Nodes started as processes of this machine. */
@NullMarked
package io.quorate.loadgen.engine.cluster;

import org.jspecify.annotations.NullMarked;
