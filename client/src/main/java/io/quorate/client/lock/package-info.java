/** Tracks how long a lock or a lease is valid, and schedules its renewals. */
@NullMarked
package io.quorate.client.lock;

import org.jspecify.annotations.NullMarked;
