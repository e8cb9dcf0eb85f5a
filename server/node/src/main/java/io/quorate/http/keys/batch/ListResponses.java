package io.quorate.http.keys.batch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.WriteResult;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.write.WriteResponder;
import io.quorate.http.keys.write.WriteResponses;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.util.List;

/**
 * Formats the responses to a list of writes, from no more than its receipt holds.
 *
 * @param items how many items the request has
 */
record ListResponses(Exchange request, int items) implements WriteResponder.ResponseFormat {

  @Override
  public Response confirmed(WriteResult write) {
    return WriteResponses.confirmed(write, JsonText.object(json -> writeFields(json, write)));
  }

  private void writeFields(JsonGenerator json, WriteResult write) throws IOException {
    List<Integer> skipped = write.results().skipped();
    int applied = items - skipped.size();
    request.countAs(applied);
    json.writeNumberField("epoch", write.revision().epoch());
    json.writeNumberField("version", write.revision().version());
    json.writeNumberField("acks", write.acknowledgements());
    json.writeNumberField("required", write.writeQuorum());
    if (!skipped.isEmpty()) {
      JsonText.array(json, "errors", skipped, ListResponses::writeSkipped);
    }
    json.writeArrayFieldStart("versions");
    long version = write.revision().version() - applied;
    for (int item = 0, nextSkipped = 0; item < items; item++) {
      if (nextSkipped < skipped.size() && skipped.get(nextSkipped) == item) {
        nextSkipped++;
        json.writeNull();
      } else {
        json.writeNumber(++version);
      }
    }
    json.writeEndArray();
    json.writeArrayFieldStart("sums");
    for (long sum : write.results().sums()) {
      json.writeNumber(sum);
    }
    json.writeEndArray();
  }

  /** A receipt does not hold the cause, and a retry must get the same response. */
  private static void writeSkipped(JsonGenerator json, int index) throws IOException {
    json.writeNumberField("item", index + 1);
    json.writeStringField("code", ErrorCode.SKIPPED.label());
  }

  @Override
  public Problem refused(Refusal refusal, Exchange exchange) {
    // Clients send the items of a refused list again, and each is then counted.
    request.countAs(1);
    return WriteResponses.refused(refusal, exchange, false);
  }
}
