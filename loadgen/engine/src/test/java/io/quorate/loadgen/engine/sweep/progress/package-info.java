@NullMarked
package io.quorate.loadgen.engine.sweep.progress;

import org.jspecify.annotations.NullMarked;
