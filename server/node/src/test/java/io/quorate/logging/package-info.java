@NullMarked
package io.quorate.logging;

import org.jspecify.annotations.NullMarked;
