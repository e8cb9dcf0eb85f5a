/** Saves the confirmed writes that a node has to drop. */
@NullMarked
package io.quorate.replication.rollback;

import org.jspecify.annotations.NullMarked;
