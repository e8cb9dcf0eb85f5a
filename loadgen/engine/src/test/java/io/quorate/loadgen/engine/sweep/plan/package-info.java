@NullMarked
package io.quorate.loadgen.engine.sweep.plan;

import org.jspecify.annotations.NullMarked;
