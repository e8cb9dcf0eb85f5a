/** Tests of restarts, crashes, disk faults and backups. */
@NullMarked
package io.quorate.it.durability;

import org.jspecify.annotations.NullMarked;
