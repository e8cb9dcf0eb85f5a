@NullMarked
package io.quorate.core.flow;

import org.jspecify.annotations.NullMarked;
