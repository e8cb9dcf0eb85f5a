/** The confirmed writes in order, for watches. */
@NullMarked
package io.quorate.core.feed;

import org.jspecify.annotations.NullMarked;
