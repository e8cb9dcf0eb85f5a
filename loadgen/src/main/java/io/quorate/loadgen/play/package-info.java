/** The playground: a local cluster with interactive fault injection and a consistency checker. */
@NullMarked
package io.quorate.loadgen.play;

import org.jspecify.annotations.NullMarked;
