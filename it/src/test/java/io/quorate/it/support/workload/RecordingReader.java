package io.quorate.it.support.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.loadgen.history.History;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.time.Duration;
import java.util.Optional;

/** Reads from one node, and returns each read as an operation timed by the history's clock. */
final class RecordingReader {

  private final NodeAddress node;
  private final NodeClient client;
  private final History history;

  /**
   * @param limit the timeout of each request
   */
  RecordingReader(NodeAddress node, Duration limit, History history) {
    this.node = node;
    this.client = node.client().withTimeout(limit);
    this.history = history;
  }

  /**
   * The current incarnation of the node's data, and the epoch that the node has entered. While both
   * stay the same, versions never decrease. Empty if the status is unavailable, or if the node has
   * voted for an epoch that it has not entered yet.
   */
  Optional<String> incarnation() {
    Response response = client.request("/v1/status");
    if (response.status() != 200) {
      return Optional.empty();
    }
    JsonNode status = response.json();
    long epoch = status.path("epoch").asLong();
    return status.path("granted_epoch").asLong() > epoch
        ? Optional.empty()
        : Optional.of(status.path("incarnation").asText() + ", epoch " + epoch);
  }

  /**
   * Reads once.
   *
   * @param incarnation of the node's data
   * @return empty if the node did not serve the read
   */
  Optional<Operation> read(String key, Kind kind, String incarnation) {
    String consistency = kind == Kind.CONFIRMED_READ ? "confirmed" : "local";
    long invokedNanos = history.now();
    Response response = client.read(key, "consistency=" + consistency);
    long completedNanos = history.now();
    if (response.status() != 200 && response.status() != 404) {
      return Optional.empty();
    }
    VersionedValue held = VersionedValue.of(response).orElse(null);
    return Optional.of(
        new Operation(
            invokedNanos,
            completedNanos,
            node.name(),
            incarnation,
            key,
            kind,
            held == null ? null : held.value(),
            held == null ? null : held.revision(),
            Outcome.OK));
  }
}
