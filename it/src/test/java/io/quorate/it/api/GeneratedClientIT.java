package io.quorate.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A Java client that is generated with the default options works with a later release. */
final class GeneratedClientIT {
  /** The version that docs/build/client-rules.md names. */
  private static final String GENERATOR = "org.openapitools:openapi-generator-cli:7.27.0";

  private static final String DEPENDENCY_PLUGIN =
      "org.apache.maven.plugins:maven-dependency-plugin:3.9.0";
  private static final Path USER = Path.of("src/test/resources/GeneratedClientUser.java");
  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(600)
  void clientAcceptsNewFieldsAndNewValues(@TempDir Path folder) throws IOException {
    NodeHandle leader = nodes.processes(ClusterPlan.withDisks(2)).leader();
    String yaml = leader.client().request("/openapi.yaml").text();
    String classPath = buildUser(yaml, folder);
    Set<String> enumValues = SchemaTree.parse(yaml).enumValues();
    HttpServer laterRelease =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    laterRelease.createContext("/", exchange -> relay(exchange, leader, enumValues));
    laterRelease.start();
    try {
      String url = "http://127.0.0.1:" + laterRelease.getAddress().getPort();

      String printed =
          run(folder, Jars.java(), QUICK_START, "-cp", classPath, "GeneratedClientUser", url);

      assertThat(printed.lines())
          .containsSubsequence(
              "value text",
              "new field true",
              "skipped later_skipped",
              "role later_leader",
              "error later_no_such_key")
          .anyMatch(line -> line.startsWith("follower later_"));
    } finally {
      laterRelease.stop(0);
    }
  }

  /** Generates the client, and compiles it with its user. Returns their class path. */
  private static String buildUser(String yaml, Path folder) throws IOException {
    Files.writeString(folder.resolve("openapi.yaml"), yaml);
    maven(folder, "copy", "-Dartifact=" + GENERATOR, "-DoutputDirectory=.", "-Dmdep.stripVersion");
    run(
        folder,
        Jars.java(),
        QUICK_START,
        "-jar",
        "openapi-generator-cli.jar",
        "generate",
        "--generator-name=java",
        "--input-spec=openapi.yaml");
    maven(folder, "build-classpath", "-Dmdep.outputFile=libraries");
    String classPath =
        "classes" + File.pathSeparator + Files.readString(folder.resolve("libraries"));
    run(
        folder,
        Path.of(Jars.java()).resolveSibling("javac").toString(),
        "-J" + QUICK_START,
        "-d",
        "classes",
        "--class-path=" + classPath,
        "--source-path=src/main/java",
        USER.toAbsolutePath().toString());
    return classPath;
  }

  private static void maven(Path folder, String goal, String... options) {
    String wrapper = Path.of("../mvnw").toAbsolutePath().normalize().toString();
    List<String> command = new ArrayList<>(List.of("sh", wrapper, "-B", "-q"));
    command.add(DEPENDENCY_PLUGIN + ":" + goal);
    command.addAll(List.of(options));
    run(folder, command.toArray(String[]::new));
  }

  private static String run(Path folder, String... command) {
    return Command.output(
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true));
  }

  private static void relay(HttpExchange exchange, NodeHandle node, Set<String> enumValues)
      throws IOException {
    try (exchange) {
      Response response =
          DescribedExchange.send(
                  node,
                  exchange.getRequestMethod(),
                  exchange.getRequestURI().toString(),
                  Map.of("Accept", "application/json", "Content-Type", "application/json"),
                  exchange.getRequestBody().readAllBytes())
              .response();
      JsonNode body = response.json();
      extend(body, enumValues);
      exchange.getResponseHeaders().add("Content-Type", response.header("Content-Type"));
      exchange.sendResponseHeaders(response.status(), 0);
      exchange.getResponseBody().write(body.toString().getBytes(UTF_8));
    }
  }

  /** Adds a field to every object, and replaces every value of an enumeration with a new one. */
  private static void extend(JsonNode node, Set<String> enumValues) {
    node.forEach(child -> extend(child, enumValues));
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : List.copyOf(object.properties())) {
        if (enumValues.contains(field.getValue().asText())) {
          object.put(field.getKey(), "later_" + field.getValue().asText());
        }
      }
      object.put("added_later", true);
    }
  }
}
