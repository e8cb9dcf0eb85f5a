/**
 * The versioned values, their keys in order, their expiry times, and the receipts of idempotent
 * writes.
 */
@NullMarked
package io.quorate.core.store;

import org.jspecify.annotations.NullMarked;
