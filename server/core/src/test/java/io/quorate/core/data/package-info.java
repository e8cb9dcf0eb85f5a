@NullMarked
package io.quorate.core.data;

import org.jspecify.annotations.NullMarked;
