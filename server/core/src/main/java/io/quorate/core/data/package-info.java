/** Values, and the core's port to the disk. */
@NullMarked
package io.quorate.core.data;

import org.jspecify.annotations.NullMarked;
