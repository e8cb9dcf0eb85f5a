package io.quorate.bench.peers;

import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import java.util.Map;

/** The requests of one system, and the connections that send them. Keys and values are ASCII. */
public interface Wire {
  /** The most that etcd accepts in one transaction. */
  int MAX_BATCH_KEYS = 128;

  byte[] read(String key);

  byte[] write(String key, String value);

  /** Writes all these keys at once. */
  byte[] batch(Map<String, String> values);

  /** Opens a connection for the requests of this wire. Use it only on the client's event loop. */
  Connection connect(HttpClient client);
}
