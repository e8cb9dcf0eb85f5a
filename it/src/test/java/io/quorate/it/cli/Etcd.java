package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.command.LoopbackPort;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A single etcd on loopback, from the PATH. */
public final class Etcd implements AutoCloseable {
  private final String url = "http://127.0.0.1:" + LoopbackPort.next();
  private final Process process;

  public Etcd(Path directory) throws IOException {
    String peer = "http://127.0.0.1:" + LoopbackPort.next();
    process =
        Command.start(
            new ProcessBuilder(
                    "etcd",
                    "--data-dir=" + Files.createTempDirectory(directory, "etcd"),
                    "--listen-client-urls=" + url,
                    "--advertise-client-urls=" + url,
                    "--listen-peer-urls=" + peer,
                    "--initial-advertise-peer-urls=" + peer,
                    "--initial-cluster=default=" + peer,
                    "--max-txn-ops=10000",
                    "--max-request-bytes=8000000")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("etcd.log").toFile()));
    Eventually.asserted(() -> control("get", "any"));
  }

  public static boolean isInstalled() {
    return Command.succeeds(
        new ProcessBuilder("sh", "-c", "command -v etcd && command -v etcdctl"));
  }

  public String url() {
    return url;
  }

  /** Returns the output of etcdctl. */
  public String control(String... arguments) {
    List<String> command = new ArrayList<>(List.of("etcdctl", "--endpoints=" + url));
    command.addAll(List.of(arguments));
    return Command.output(new ProcessBuilder(command));
  }

  void putAll(Map<String, byte[]> values) throws IOException, InterruptedException {
    ObjectNode transaction = new ObjectMapper().createObjectNode();
    var puts = transaction.putArray("success");
    values.forEach(
        (key, value) ->
            puts.addObject()
                .putObject("request_put")
                .put("key", key.getBytes(StandardCharsets.UTF_8))
                .put("value", value));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/v3/kv/txn"))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(HttpRequest.BodyPublishers.ofString(transaction.toString()))
            .build();
    assertThat(
            HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
        .contains("\"succeeded\":true");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
