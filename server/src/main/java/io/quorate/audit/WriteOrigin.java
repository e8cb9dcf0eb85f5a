package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.core.kv.Waiter;

/** A waiter that knows where its write has come from. Called on the leader's event loop. */
public interface WriteOrigin extends Waiter {
  Client client();

  /** Whether the request renews a key. The resolved write looks like a put. */
  default boolean isRenewal() {
    return false;
  }

  default boolean isPrefixDelete() {
    return false;
  }
}
