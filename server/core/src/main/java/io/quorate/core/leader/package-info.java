/** One leadership: connects the write path, replication and quorums, and runs their timers. */
@NullMarked
package io.quorate.core.leader;

import org.jspecify.annotations.NullMarked;
