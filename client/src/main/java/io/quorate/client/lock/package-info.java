/** Waits for locks, and renews and releases locks and leases. */
@NullMarked
package io.quorate.client.lock;

import org.jspecify.annotations.NullMarked;
