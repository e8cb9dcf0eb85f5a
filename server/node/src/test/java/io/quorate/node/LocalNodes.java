package io.quorate.node;

import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Nodes in this process, on free loopback ports, and a client for them. */
final class LocalNodes implements AutoCloseable {
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<NodeRuntime> running = new ArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Map<String, String> common =
      new HashMap<>(
          Map.of("BIND_ADDRESS", "127.0.0.1", "DATA_DIR", "none", "PORT", "0", "TRANSPORT", "nio"));

  /** Sets a variable for the nodes that start from now on. */
  LocalNodes set(String name, String value) {
    common.put(name, value);
    return this;
  }

  /** Starts a node with these further variables: alternating names and values. */
  NodeRuntime start(String... variables) throws Exception {
    Map<String, String> environment = new HashMap<>(common);
    for (int i = 0; i < variables.length; i += 2) {
      environment.put(variables[i], variables[i + 1]);
    }
    NodeRuntime node =
        NodeRuntime.start(NodeConfig.read(new Environment(environment)), failures::add);
    running.add(node);
    return node;
  }

  String url(int index) {
    return running.get(index).url();
  }

  void stop(int index) {
    running.remove(index).stop();
  }

  HttpResponse<String> get(String url) throws IOException, InterruptedException {
    return send("GET", url, "");
  }

  HttpResponse<String> send(String method, String url, String body, String... headers)
      throws IOException, InterruptedException {
    return send(method, url, body.getBytes(StandardCharsets.UTF_8), headers);
  }

  HttpResponse<String> send(String method, String url, byte[] body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url)).method(method, BodyPublishers.ofByteArray(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  @Override
  public void close() {
    running.forEach(NodeRuntime::stop);
    if (!failures.isEmpty()) {
      throw new AssertionError("a node stopped after an internal error", failures.get(0));
    }
  }
}
