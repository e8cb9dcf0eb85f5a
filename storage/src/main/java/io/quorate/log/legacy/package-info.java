/**
 * Repairs data directories of release 0.1 whose file names have localized digits, and merges their
 * logs.
 */
@NullMarked
package io.quorate.log.legacy;

import org.jspecify.annotations.NullMarked;
