/** The confirmed writes in order, for watches, and the readers that wait for a version. */
@NullMarked
package io.quorate.core.feed;

import org.jspecify.annotations.NullMarked;
