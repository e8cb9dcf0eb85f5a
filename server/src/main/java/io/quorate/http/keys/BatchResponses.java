package io.quorate.http.keys;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Write;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Formats the responses to a batch.
 *
 * @param keys the items' keys, in item order, which is also version order
 * @param weak the 1-based positions of the items whose {@code if_match} has weak tags
 */
record BatchResponses(List<Key> keys, Set<Integer> weak) implements WriteResponder.ResponseFormat {

  static BatchResponses of(List<Change> changes) {
    List<Key> keys = changes.stream().map(Change::key).toList();
    Set<Integer> weak =
        IntStream.rangeClosed(1, changes.size())
            .filter(position -> changes.get(position - 1).condition().matchIsWeak())
            .boxed()
            .collect(Collectors.toUnmodifiableSet());
    return new BatchResponses(keys, weak);
  }

  @Override
  public byte[] confirmed(Write write) {
    return JsonText.object(
        json -> {
          json.writeNumberField("epoch", write.last().epoch());
          json.writeNumberField("version", write.version());
          json.writeNumberField("acks", write.acknowledgements());
          json.writeNumberField("required", write.writeQuorum());
          json.writeArrayFieldStart("writes");
          writes(json, write.version() - keys.size());
          json.writeEndArray();
        });
  }

  /**
   * Derives the versions from the last one, which may be all that the leader knows of a replayed
   * write.
   */
  private void writes(JsonGenerator json, long versionBefore) throws IOException {
    long version = versionBefore;
    for (Key key : keys) {
      json.writeStartObject();
      json.writeStringField("key", key.toString());
      json.writeNumberField("version", ++version);
      json.writeEndObject();
    }
  }

  @Override
  public Problem refused(Refusal refusal, Exchange exchange) {
    Problem problem =
        WriteResponses.refused(refusal, exchange, weak.contains(refusal.changeNumber()));
    return refusal.changeNumber() == 0 ? problem : problem.number("item", refusal.changeNumber());
  }
}
