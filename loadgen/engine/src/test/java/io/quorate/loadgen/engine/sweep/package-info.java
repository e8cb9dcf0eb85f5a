@NullMarked
package io.quorate.loadgen.engine.sweep;

import org.jspecify.annotations.NullMarked;
