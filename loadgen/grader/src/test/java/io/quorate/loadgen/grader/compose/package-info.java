@NullMarked
package io.quorate.checker.compose;

import org.jspecify.annotations.NullMarked;
