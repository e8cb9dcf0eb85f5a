@NullMarked
package io.quorate.access;

import org.jspecify.annotations.NullMarked;
