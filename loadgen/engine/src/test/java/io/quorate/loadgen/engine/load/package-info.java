@NullMarked
package io.quorate.loadgen.load;

import org.jspecify.annotations.NullMarked;
