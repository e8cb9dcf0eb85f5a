@NullMarked
package io.quorate.core.store;

import org.jspecify.annotations.NullMarked;
