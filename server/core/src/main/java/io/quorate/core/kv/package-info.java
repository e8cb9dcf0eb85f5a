/** What a request does with keys: conditions, results, leases, expiry and deduplication. */
@NullMarked
package io.quorate.core.kv;

import org.jspecify.annotations.NullMarked;
