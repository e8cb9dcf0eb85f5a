/** The codes by which programs tell errors apart. */
@NullMarked
package io.quorate.error;

import org.jspecify.annotations.NullMarked;
