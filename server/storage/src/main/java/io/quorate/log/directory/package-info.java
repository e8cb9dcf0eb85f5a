/** A data directory: its lock, its identity, and the small files beside the log. */
@NullMarked
package io.quorate.log.directory;

import org.jspecify.annotations.NullMarked;
