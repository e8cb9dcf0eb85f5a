@NullMarked
package io.quorate.loadgen.external;

import org.jspecify.annotations.NullMarked;
