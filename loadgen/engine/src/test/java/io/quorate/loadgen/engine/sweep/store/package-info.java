@NullMarked
package io.quorate.loadgen.sweep.store;

import org.jspecify.annotations.NullMarked;
