package io.quorate.bench.features;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.bench.tools.Bench;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.StreamedResponse;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.Response;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Plain requests, one at a time. Responses are parsed, and their values decoded. */
final class HttpDriver extends InProcessDriver {
  private static final String DATA_FIELD = "data: ";
  private static final Duration EXPIRY_POLL = Duration.ofMillis(5);

  private final Bench bench;
  private final NodeUrl url;

  HttpDriver(Bench bench, NodeUrl url) {
    this.bench = bench;
    this.url = url;
    add(Feature.GET, this::get);
    add(Feature.PUT, this::put);
    add(Feature.INCREMENT, this::increment);
    add(Feature.BATCH_GET, this::batchGet);
    add(Feature.BATCH_PUT, this::putAll);
    add(Feature.LIST, this::list);
    add(Feature.LIST_LARGE, this::list);
    add(Feature.COUNT, this::count);
    add(Feature.USAGE, this::usage);
    add(Feature.WATCH, this::watch);
    add(Feature.WATCH_LARGE, this::watch);
    add(Feature.BACKUP, this::snapshot);
    add(Feature.GROUPS, this::putAll);
    add(Feature.IMPORT, this::putAll);
    add(Feature.DELETE_PREFIX, this::deletePrefix);
    add(Feature.EXPIRE, this::expire);
  }

  private Response send(Request request) throws CommandException {
    Response response = bench.client().execute(url, request, Endpoint.RUN_TIMEOUT);
    if (response.status() != Response.OK) {
      throw CommandException.failed(request.target() + ": " + response.describe());
    }
    return response;
  }

  private JsonNode batch(byte[] items) throws CommandException {
    return send(Request.of("POST", "/v1/batch").withBody(items)).json();
  }

  private void forEachPage(Request first, Consumer<JsonNode> handler) throws CommandException {
    JsonNode page = send(first).json();
    handler.accept(page);
    while (page.path("next").isTextual()) {
      page = send(first.withParameter("after", page.path("next").asText())).json();
      handler.accept(page);
    }
  }

  private static Request ofPrefix(String method, String path, DataSet data) {
    return Request.of(method, path).withParameter("prefix", data.prefix());
  }

  private Tally get(DataSet data) throws CommandException {
    byte[] value = send(Request.ofKey("GET", data.key())).body();
    return () -> data.matches(List.of(value));
  }

  private Tally put(DataSet data) throws CommandException {
    send(Request.ofKey("PUT", data.key()).withBody(data.value()));
    return NOTHING_READ;
  }

  private Tally increment(DataSet data) throws CommandException, IOException {
    ObjectNode add = Json.MAPPER.createObjectNode().put("op", "add").put("amount", 1);
    List<JsonNode> responses = new ArrayList<>();
    while (responses.size() < data.keys().size()) {
      responses.add(batch(JsonEntries.batch(List.of(data.key()), add)));
    }
    return () -> responses.get(responses.size() - 1).at("/results/0/sum").asLong();
  }

  private Tally batchGet(DataSet data) throws CommandException, IOException {
    List<byte[]> values = JsonEntries.values(batch(JsonEntries.gets(data.keys())).path("results"));
    return () -> data.matches(values);
  }

  private Tally putAll(DataSet data) throws CommandException, IOException {
    for (List<String> keys : data.batches()) {
      batch(JsonEntries.puts(keys, data.value()));
    }
    return NOTHING_READ;
  }

  private Tally list(DataSet data) throws CommandException {
    List<byte[]> values = new ArrayList<>();
    forEachPage(
        ofPrefix("GET", "/v1/kv", data)
            .withParameter("values", "true")
            .withParameter("limit", "1000"),
        page -> values.addAll(JsonEntries.values(page.path("keys"))));
    return () -> data.matches(values);
  }

  private Tally count(DataSet data) throws CommandException {
    Response response = send(ofPrefix("GET", "/v1/kv", data).withParameter("count", "true"));
    return () -> response.json().path("count").asLong();
  }

  private Tally usage(DataSet data) throws CommandException {
    List<JsonNode> pages = new ArrayList<>();
    forEachPage(ofPrefix("GET", "/v1/usage", data), pages::add);
    return () -> pages.stream().mapToLong(page -> page.path("keys").asLong()).sum();
  }

  private StreamedResponse stream(Request request) throws IOException {
    StreamedResponse response =
        bench.client().transport().stream(url, request, Endpoint.RUN_TIMEOUT);
    if (response.head().status() != Response.OK) {
      response.close();
      throw new IOException(request.target() + ": status " + response.head().status());
    }
    return response;
  }

  /** Stops at the first heartbeat, which means that no more events will come. */
  private Tally watch(DataSet data) throws IOException {
    Request request =
        ofPrefix("GET", "/v1/watch", data).withParameter("after", data.start().toString());
    List<byte[]> values = new ArrayList<>();
    try (StreamedResponse response = stream(request)) {
      var lines =
          new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
      while (values.size() < data.keys().size()) {
        String line = lines.readLine();
        if (line == null || line.equals(": nothing new")) {
          break;
        }
        if (line.startsWith(DATA_FIELD)) {
          values.add(JsonEntries.value(Json.MAPPER.readTree(line.substring(DATA_FIELD.length()))));
        }
      }
    }
    return () -> data.matches(values);
  }

  private Tally snapshot(DataSet data) throws IOException {
    try (StreamedResponse response = stream(Request.get("/v1/snapshot"))) {
      long bytes = response.body().transferTo(OutputStream.nullOutputStream());
      return () -> data.fitInto(bytes);
    }
  }

  private Tally deletePrefix(DataSet data) throws CommandException {
    forEachPage(ofPrefix("DELETE", "/v1/kv", data), page -> {});
    return NOTHING_READ;
  }

  /** Watches the status, because a read of the keys would delete them itself. */
  private Tally expire(DataSet data) throws CommandException, IOException {
    ObjectNode put = JsonEntries.withValue(data.value()).put("op", "put").put("ttl", "1ms");
    for (List<String> keys : data.batches()) {
      batch(JsonEntries.batch(keys, put));
    }
    long written = data.start().version() + data.keys().size();
    bench.await(
        () -> lastVersion() >= written + data.keys().size(),
        Endpoint.RUN_TIMEOUT,
        EXPIRY_POLL,
        "the keys have not expired");
    return () -> lastVersion() - written;
  }

  private long lastVersion() throws CommandException {
    return bench.statusNumber(url, "last_version");
  }
}
