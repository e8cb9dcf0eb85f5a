@NullMarked
package io.quorate.loadgen.monitor;

import org.jspecify.annotations.NullMarked;
