package io.quorate.activity;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import org.jspecify.annotations.Nullable;

/**
 * A completed request.
 *
 * @param key the first, if the request has several; null if it is unknown or hidden
 * @param reason the outcome, as the metrics label it
 * @param endNanos a {@link System#nanoTime} of this process
 * @param node the ID of the node that has responded; empty for this node
 */
public record RequestSummary(
    String operation,
    @Nullable Key key,
    Client client,
    int status,
    String reason,
    long durationNanos,
    long endNanos,
    String node) {

  /** Refusals are counted together if they agree in this. */
  record Group(String operation, Client client, int status, String reason, String node) {}

  Group group() {
    return new Group(operation, client, status, reason, node);
  }

  RequestSummary withoutKey() {
    return new RequestSummary(
        operation, null, client, status, reason, durationNanos, endNanos, node);
  }
}
