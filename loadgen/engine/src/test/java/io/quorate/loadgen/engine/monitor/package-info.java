@NullMarked
package io.quorate.loadgen.engine.monitor;

import org.jspecify.annotations.NullMarked;
