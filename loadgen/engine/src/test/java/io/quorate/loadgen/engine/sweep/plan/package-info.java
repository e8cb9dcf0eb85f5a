@NullMarked
package io.quorate.loadgen.sweep.plan;

import org.jspecify.annotations.NullMarked;
