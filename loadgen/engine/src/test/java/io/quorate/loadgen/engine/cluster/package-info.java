@NullMarked
package io.quorate.loadgen.engine.cluster;

import org.jspecify.annotations.NullMarked;
