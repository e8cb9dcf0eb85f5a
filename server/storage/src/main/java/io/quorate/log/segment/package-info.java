/** The segment files of the log: their format, checksummed groups, scanning and preallocation. */
@NullMarked
package io.quorate.log.segment;

import org.jspecify.annotations.NullMarked;
