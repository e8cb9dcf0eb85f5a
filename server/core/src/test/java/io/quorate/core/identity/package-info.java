@NullMarked
package io.quorate.core.identity;

import org.jspecify.annotations.NullMarked;
