/** Compares how long the clients of two builds wait on distant or narrow links, and slow disks. */
@NullMarked
package io.quorate.bench.queues;

import org.jspecify.annotations.NullMarked;
