@NullMarked
package io.quorate.core.membership;

import org.jspecify.annotations.NullMarked;
