/** Requests that write or read several keys: batches, lists of writes, and deletion by prefix. */
@NullMarked
package io.quorate.http.keys.batch;

import org.jspecify.annotations.NullMarked;
