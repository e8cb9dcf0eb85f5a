@NullMarked
package io.quorate.core.state;

import org.jspecify.annotations.NullMarked;
