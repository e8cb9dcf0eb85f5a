/** Checks, backs up and restores a data directory on which no node runs. */
@NullMarked
package io.quorate.log.offline;

import org.jspecify.annotations.NullMarked;
