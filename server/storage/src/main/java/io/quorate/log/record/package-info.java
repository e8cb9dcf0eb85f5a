/** Encodes journal calls as log records, and queues them for the log thread. */
@NullMarked
package io.quorate.log.record;

import org.jspecify.annotations.NullMarked;
