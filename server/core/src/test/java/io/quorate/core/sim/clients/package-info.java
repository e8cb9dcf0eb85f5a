/**
 * The workload. {@code Clients} writes and reads a few keys at random times. In some seeds, the
 * other {@code *Clients} turn its writes into transactions, lists, uses of leases and the like.
 * {@code WaitWorkload} waits for keys as for locks, and a {@code WatchClient} follows the confirmed
 * writes.
 *
 * <p>A {@code ClientRequest} is one attempt at a write, and passes its response to the checks.
 */
@NullMarked
package io.quorate.core.sim.clients;

import org.jspecify.annotations.NullMarked;
