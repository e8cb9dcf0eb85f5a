/** Values and messages, and the core's ports to the network and the disk. */
@NullMarked
package io.quorate.core.data;

import org.jspecify.annotations.NullMarked;
