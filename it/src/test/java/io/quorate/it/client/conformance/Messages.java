package io.quorate.it.client.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.Change;
import io.quorate.client.ConditionFailedException;
import io.quorate.client.Event;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.KeyValue;
import io.quorate.client.LockLostException;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.UnavailableException;
import io.quorate.client.UnknownOutcomeException;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The client's values in the JSON of the protocol. */
final class Messages {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Map<Class<?>, String> ERRORS =
      Map.of(
          UnknownOutcomeException.class, "unknown_outcome",
          ConditionFailedException.class, "condition_failed",
          RejectedException.class, "rejected",
          UnavailableException.class, "unavailable",
          HistoryGoneException.class, "history_gone",
          LockLostException.class, "lock_lost");

  private Messages() {}

  static JsonNode parse(String line) throws IOException {
    return JSON.readTree(line);
  }

  static synchronized void send(JsonNode message) {
    System.out.writeBytes((message + "\n").getBytes(UTF_8));
    System.out.flush();
  }

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  static ObjectNode from(String handle) {
    return object().put("from", handle);
  }

  static ObjectNode withError(ObjectNode message, Throwable failure) {
    if (failure instanceof QuorateException call) {
      call.code().ifPresent(code -> message.put("code", code));
    }
    return message
        .put("error", ERRORS.getOrDefault(failure.getClass(), "other"))
        .put("message", failure.toString());
  }

  static ObjectNode withChanges(ObjectNode message, List<Event> events) {
    ArrayNode changes = message.putArray("changes");
    for (Event event : events) {
      add(changes, event);
    }
    return message;
  }

  static ObjectNode withPreviousValues(ObjectNode message, List<Change> ofCache) {
    ArrayNode changes = message.putArray("changes");
    for (Change change : ofCache) {
      add(changes, change.event())
          .put("previous", change.previous().map(KeyValue::text).orElse(null));
    }
    return message;
  }

  private static ObjectNode add(ArrayNode changes, Event event) {
    return changes
        .addObject()
        .put("type", event.type() == Event.Type.PUT ? "put" : "delete")
        .put("key", event.entry().key())
        .put("value", event.entry().text())
        .put("revision", event.entry().revision().toString());
  }

  static ObjectNode withEntries(ObjectNode message, PrefixCache cache) {
    ObjectNode entries = message.putObject("entries");
    cache.entries().forEach((key, entry) -> entries.put(key, entry.text()));
    return message;
  }
}
