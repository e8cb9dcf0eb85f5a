@NullMarked
package io.quorate.loadgen.engine.sweep.quorate;

import org.jspecify.annotations.NullMarked;
