@NullMarked
package io.quorate.bench.app;

import org.jspecify.annotations.NullMarked;
