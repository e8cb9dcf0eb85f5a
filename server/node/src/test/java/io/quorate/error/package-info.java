@NullMarked
package io.quorate.error;

import org.jspecify.annotations.NullMarked;
