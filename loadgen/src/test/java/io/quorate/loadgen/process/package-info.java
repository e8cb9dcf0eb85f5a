@NullMarked
package io.quorate.loadgen.process;

import org.jspecify.annotations.NullMarked;
