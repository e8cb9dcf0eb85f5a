@NullMarked
package io.quorate.loadgen.sweep.quorate;

import org.jspecify.annotations.NullMarked;
