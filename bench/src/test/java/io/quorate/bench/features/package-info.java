@NullMarked
package io.quorate.bench.features;

import org.jspecify.annotations.NullMarked;
