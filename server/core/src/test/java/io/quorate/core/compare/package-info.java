@NullMarked
package io.quorate.core.compare;

import org.jspecify.annotations.NullMarked;
