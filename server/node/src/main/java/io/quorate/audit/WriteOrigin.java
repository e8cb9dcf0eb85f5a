package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Waiter;
import org.jspecify.annotations.Nullable;

/** A waiter that knows where its write has come from. Called on the leader's event loop. */
public interface WriteOrigin extends Waiter {
  Client client();

  /** Whether the request renews a key. The resolved write looks like a put. */
  default boolean isRenewal() {
    return false;
  }

  /** Null unless the request is a delete by prefix. */
  default @Nullable PrefixPage prefixPage() {
    return null;
  }

  /**
   * One request of a delete by prefix.
   *
   * @param hasCursor whether the request names a key after which to begin
   * @param hasNext whether keys remain for another request
   */
  record PrefixPage(Key prefix, boolean hasCursor, boolean hasNext) {}
}
