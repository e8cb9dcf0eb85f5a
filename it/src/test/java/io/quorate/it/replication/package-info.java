/** Tests of write quorums, catch-up and convergence under follower and network faults. */
@NullMarked
package io.quorate.it.replication;

import org.jspecify.annotations.NullMarked;
