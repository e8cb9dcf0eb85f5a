@NullMarked
package io.quorate.loadgen.engine.load;

import org.jspecify.annotations.NullMarked;
