@NullMarked
package io.quorate.core.queue;

import org.jspecify.annotations.NullMarked;
