package io.quorate.bench.peers;

import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.time.Duration;
import java.util.Map;

/** Quorate's API at this port of loopback, with the default quorum and consistency. */
public record HttpWire(int port) implements Wire {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public byte[] read(String key) {
    return Requests.bytes(
        "GET /v1/kv/" + key + " HTTP/1.1\r\nHost: " + url().authority() + "\r\n\r\n");
  }

  @Override
  public byte[] write(String key, String value) {
    return Requests.bytes(HttpWrites.request("PUT /v1/kv/" + key, port, value));
  }

  @Override
  public byte[] batch(Map<String, String> values) {
    return Requests.bytes(HttpWrites.dialect(port).batch(values, 1));
  }

  @Override
  public Connection connect(HttpClient client) {
    return client.connection(url(), RESPONSE_TIMEOUT);
  }

  private NodeUrl url() {
    return new NodeUrl(LocalCluster.HOST, port);
  }
}
