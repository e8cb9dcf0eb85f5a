@NullMarked
package io.quorate.memory;

import org.jspecify.annotations.NullMarked;
