@NullMarked
package io.quorate.bench.comparison;

import org.jspecify.annotations.NullMarked;
