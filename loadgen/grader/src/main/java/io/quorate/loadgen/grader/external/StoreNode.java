package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.sweep.store.MismatchCounter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A node of another store, as the trial has learned to read it.
 *
 * @param missingStatus the status of a read of a key that the node does not have
 */
record StoreNode(
    StoreClient client,
    String name,
    NodeUrl url,
    RequestTemplate request,
    ValuePath path,
    int missingStatus)
    implements MismatchCounter.Replica {
  private static final String ANY_KEY = "quorate_ping";
  private static final List<Integer> GONE =
      List.of(HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_GONE);

  /** Sends one request at a time, because the server's backlog may be small. */
  @Override
  public Optional<Map<String, String>> read(List<String> keys) {
    Map<String, String> values = new HashMap<>();
    for (List<String> part :
        request.hasKey() ? keys.stream().map(List::of).toList() : List.of(keys)) {
      Optional<Map<String, String>> found =
          values(client.await(send(part.isEmpty() ? "" : part.get(0))), part);
      if (found.isEmpty()) {
        return found;
      }
      values.putAll(found.get());
    }
    return Optional.of(values);
  }

  /** Whether the node has the key; empty if it cannot be read. */
  Optional<Boolean> has(String key) {
    return read(List.of(key)).map(values -> !values.isEmpty());
  }

  boolean responds(Duration limit) {
    return isUp(client.await(send(ANY_KEY), limit));
  }

  /** Polls the node until it responds, and at least twice. */
  boolean awaitResponse(Deadline deadline) throws TargetException {
    for (int attempt = 1; !isUp(client.await(send(ANY_KEY))); attempt++) {
      client.pause(StoreClient.POLL);
      if (attempt > 1 && deadline.hasPassed()) {
        return false;
      }
    }
    return true;
  }

  /** Whether no read gets a response, of any status, until the deadline. */
  boolean staysSilent(Deadline deadline) throws TargetException {
    for (int attempt = 1; !client.await(send(ANY_KEY)).arrived(); attempt++) {
      client.pause(StoreClient.POLL);
      if (attempt > 1 && deadline.hasPassed()) {
        return true;
      }
    }
    return false;
  }

  /** 500 is how an unhandled KeyError looks. Higher statuses say that the node is not ready. */
  static boolean isUp(Response read) {
    return read.arrived() && read.status() < HttpURLConnection.HTTP_BAD_GATEWAY;
  }

  static String names(List<StoreNode> nodes) {
    return nodes.stream().map(StoreNode::name).collect(Collectors.joining(", "));
  }

  CompletableFuture<Response> send(String key) {
    return client.send(url, request, Map.of("key", key));
  }

  /**
   * The labels of the keys' values. Empty if the response does not tell which keys the node has.
   */
  Optional<Map<String, String>> values(Response response, List<String> keys) {
    if (!Acknowledgements.hasSuccessStatus(response)) {
      // A store may respond differently for a deleted key than for one that it never had.
      boolean missing =
          response.status() == missingStatus
              || (request.hasKey() && GONE.contains(response.status()));
      return missing ? Optional.of(Map.of()) : Optional.empty();
    }
    JsonNode document = ValuePath.document(response);
    Map<String, String> values = new HashMap<>();
    keys.forEach(
        key ->
            TextValues.labelIn(path.read(document, key))
                .ifPresent(label -> values.put(key, label)));
    boolean brokenDump =
        values.isEmpty()
            && !request.hasKey()
            && (document.isTextual() || !Acknowledgements.isSuccess(response, null));
    return brokenDump ? Optional.empty() : Optional.of(values);
  }
}
