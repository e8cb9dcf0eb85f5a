package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads all keys and values. */
final class States {

  private States() {}

  static Map<String, Value> exportedBy(CommandRun export) {
    return of(Commands.rows(export).stream().filter(row -> row.has("key")).toList());
  }

  /** The confirmed state of the node's cluster, which must fit on one page. */
  static Map<String, Value> servedBy(NodeAddress node) {
    String listing = "/v1/kv?values=true&limit=1000&consistency=confirmed";
    JsonNode page =
        Eventually.present(
            "a listing of " + node.name(),
            () -> {
              Response response = node.client().forwarding().request(listing);
              return response.status() == 200 ? response.json() : null;
            });
    assertThat(page.hasNonNull("next")).as("a second page").isFalse();
    return of(page.required("keys"));
  }

  private static Map<String, Value> of(Iterable<JsonNode> rows) {
    Map<String, Value> state = new LinkedHashMap<>();
    for (JsonNode row : rows) {
      assertThat(state.put(row.required("key").asText(), Value.of(row))).as("%s", row).isNull();
    }
    assertThat(state.keySet().stream().toList()).isSorted();
    return state;
  }
}
