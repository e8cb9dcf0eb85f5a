/** The snapshot file format, the snapshots of a data directory, and when the next one is due. */
@NullMarked
package io.quorate.log.snapshot;

import org.jspecify.annotations.NullMarked;
