@NullMarked
package io.quorate.core.replicate;

import org.jspecify.annotations.NullMarked;
