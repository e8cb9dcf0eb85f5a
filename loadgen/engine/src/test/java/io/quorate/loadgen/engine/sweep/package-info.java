@NullMarked
package io.quorate.loadgen.sweep;

import org.jspecify.annotations.NullMarked;
