package io.quorate.it.support.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads from one node, and returns each read as an operation timed by the history's clock. */
final class RecordingReader {

  private final NodeAddress node;
  private final Duration limit;
  private final History history;

  /** The incarnation that the node reported last; empty before the first report. */
  private String reported = "";

  /** The node's {@link NodeAddress#dataLosses} before that report was requested. */
  private OptionalInt lossesBeforeReport = OptionalInt.empty();

  /**
   * @param limit the timeout of each request
   */
  RecordingReader(NodeAddress node, Duration limit, History history) {
    this.node = node;
    this.limit = limit;
    this.history = history;
  }

  /** A node's address on this machine may change when it restarts. */
  private NodeClient client() {
    return node.client().withTimeout(limit);
  }

  /**
   * The current incarnation of the node's data, and the epoch that the node has entered. While both
   * stay the same, versions never decrease. Empty if the status is unavailable, or if the node has
   * voted for an epoch that it has not entered yet.
   */
  Optional<String> incarnation() {
    OptionalInt losses = node.dataLosses();
    Response response = client().request("/v1/status");
    if (response.status() != 200) {
      return Optional.empty();
    }
    JsonNode status = response.json();
    requireCause(status.path("incarnation").asText(), losses);
    long epoch = status.path("epoch").asLong();
    return status.path("granted_epoch").asLong() > epoch
        ? Optional.empty()
        : Optional.of(status.path("incarnation").asText() + ", epoch " + epoch);
  }

  /** A new incarnation excuses older values, so a node must not begin one by itself. */
  private void requireCause(String incarnation, OptionalInt lossesBeforeRequest) {
    if (!incarnation.equals(reported)
        && lossesBeforeReport.isPresent()
        && lossesBeforeReport.equals(node.dataLosses())) {
      throw new AssertionError(
          node.name()
              + " has kept its data, but incarnation "
              + reported
              + " became "
              + incarnation);
    }
    reported = incarnation;
    lossesBeforeReport = lossesBeforeRequest;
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
    Response response = client().read(key, "consistency=" + consistency);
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
