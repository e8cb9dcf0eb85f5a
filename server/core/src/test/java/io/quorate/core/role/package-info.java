@NullMarked
package io.quorate.core.role;

import org.jspecify.annotations.NullMarked;
