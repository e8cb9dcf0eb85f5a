@NullMarked
package io.quorate.loadgen.engine;

import org.jspecify.annotations.NullMarked;
