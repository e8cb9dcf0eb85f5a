@NullMarked
package io.quorate.loadgen.sweep.progress;

import org.jspecify.annotations.NullMarked;
