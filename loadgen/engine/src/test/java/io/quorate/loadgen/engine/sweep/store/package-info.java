@NullMarked
package io.quorate.loadgen.engine.sweep.store;

import org.jspecify.annotations.NullMarked;
