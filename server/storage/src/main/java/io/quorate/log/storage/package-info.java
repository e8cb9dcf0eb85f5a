/**
 * The file system interface that the log uses, its real implementation, and the errors of stored
 * data.
 */
@NullMarked
package io.quorate.log.storage;

import org.jspecify.annotations.NullMarked;
