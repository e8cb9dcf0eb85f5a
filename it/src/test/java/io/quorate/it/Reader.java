package io.quorate.it;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.loadgen.history.History;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.time.Duration;
import java.util.Optional;

/**
 * A client that reads one node, and returns each read as an operation with the times of a history.
 */
final class Reader {

  private final NodeAddress node;
  private final NodeClient client;
  private final History history;

  /**
   * @param limit time after which the node counts as not answering
   */
  Reader(NodeAddress node, Duration limit, History history) {
    this.node = node;
    this.client = node.client().within(limit);
    this.history = history;
  }

  /**
   * The present incarnation of the node's data, and the epoch that it has entered. While both stay
   * the same, versions do not go back. Empty if the node does not say, or is between two epochs.
   */
  Optional<String> incarnation() {
    Response answer = client.request("/v1/status");
    if (answer.status() != 200) {
      return Optional.empty();
    }
    JsonNode status = answer.json();
    long epoch = status.path("epoch").asLong();
    return status.path("granted_epoch").asLong() > epoch
        ? Optional.empty()
        : Optional.of(status.path("incarnation").asText() + ", epoch " + epoch);
  }

  /**
   * Reads once.
   *
   * @param incarnation of the node's data
   * @return empty if the node did not say what the key holds
   */
  Optional<Operation> read(String key, Kind kind, String incarnation) {
    String consistency = kind == Kind.CONFIRMED_READ ? "confirmed" : "local";
    long invokedNanos = history.now();
    Response answer = client.read(key, "consistency=" + consistency);
    long completedNanos = history.now();
    if (answer.status() != 200 && answer.status() != 404) {
      return Optional.empty();
    }
    Held held = Held.of(answer).orElse(null);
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
