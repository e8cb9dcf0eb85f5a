package io.quorate.bench.peers;

import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Quorate's API at this port of loopback, with the default consistency.
 *
 * @param quorum followers that must confirm each write; null for the cluster's default
 */
public record HttpWire(int port, @Nullable Integer quorum) implements Wire {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final String AFTER_TARGET = " HTTP/1.1\r\nHost: " + LocalCluster.HOST + "\r\n";

  @Override
  public byte[] read(String key) {
    return ("GET /v1/kv/" + key + AFTER_TARGET + "\r\n").getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public byte[] write(String key, String value) {
    return request("PUT /v1/kv/" + key + query(), "", value);
  }

  @Override
  public byte[] batch(Map<String, String> values) {
    String items =
        values.entrySet().stream()
            .map(put -> item(put.getKey(), put.getValue()))
            .collect(Collectors.joining(",", "[", "]"));
    return request("POST /v1/batch" + query(), "Content-Type: application/json\r\n", items);
  }

  private static String item(String key, String value) {
    return "{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + value + "\"}";
  }

  private String query() {
    return quorum == null ? "" : "?w=" + quorum;
  }

  /**
   * A request with a body, for any HTTP server on loopback.
   *
   * @param fields further header fields, each with its line end
   */
  static byte[] request(String methodAndTarget, String fields, String body) {
    String head = methodAndTarget + AFTER_TARGET + fields + "Content-Length: " + body.length();
    return (head + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public Connection connect(HttpClient client) {
    return client.connection(new NodeUrl(LocalCluster.HOST, port), RESPONSE_TIMEOUT);
  }
}
