@NullMarked
package io.quorate.core.write;

import org.jspecify.annotations.NullMarked;
