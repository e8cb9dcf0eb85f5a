@NullMarked
package io.quorate.loadgen.engine.workload;

import org.jspecify.annotations.NullMarked;
