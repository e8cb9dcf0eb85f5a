@NullMarked
package io.quorate.checker.external;

import org.jspecify.annotations.NullMarked;
