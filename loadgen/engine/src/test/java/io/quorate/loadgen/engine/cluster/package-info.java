@NullMarked
package io.quorate.loadgen.cluster;

import org.jspecify.annotations.NullMarked;
