/** A Quorate cluster as the target of a sweep, with the proof that its replicas agree. */
@NullMarked
package io.quorate.loadgen.engine.sweep.quorate;

import org.jspecify.annotations.NullMarked;
