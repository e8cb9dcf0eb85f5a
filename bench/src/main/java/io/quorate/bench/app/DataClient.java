package io.quorate.bench.app;

import java.util.List;

/** The operations that are compared with Valkey. */
interface DataClient extends StoreClient {
  /** Sends a separate write for each key without waiting, then waits for them all. */
  void putConcurrently(List<String> keys, byte[] value);

  /** Adds one to a counter, and returns like {@link #put}. */
  void increment(String key);
}
