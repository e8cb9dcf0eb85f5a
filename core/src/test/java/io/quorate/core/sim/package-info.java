/** The replication core with a seeded, simulated network and virtual time, checked by an oracle. */
@NullMarked
package io.quorate.core.sim;

import org.jspecify.annotations.NullMarked;
