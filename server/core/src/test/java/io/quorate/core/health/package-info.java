@NullMarked
package io.quorate.core.health;

import org.jspecify.annotations.NullMarked;
