/** An application that loads a store through that store's own Java client. */
@NullMarked
package io.quorate.bench.app;

import org.jspecify.annotations.NullMarked;
