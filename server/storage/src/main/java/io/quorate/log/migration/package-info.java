/**
 * Migrates the data directories of earlier releases: the localized file names and split logs of
 * 0.1, and the client slots that 1.0 has restored.
 */
@NullMarked
package io.quorate.log.migration;

import org.jspecify.annotations.NullMarked;
