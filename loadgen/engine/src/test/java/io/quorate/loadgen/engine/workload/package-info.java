@NullMarked
package io.quorate.loadgen.workload;

import org.jspecify.annotations.NullMarked;
