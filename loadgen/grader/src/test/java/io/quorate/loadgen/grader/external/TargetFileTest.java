package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TargetFileTest {
  private static final String FILE =
      """
    leader = localhost:8000  # the leader's port
    followers = localhost:8001-8003
    delay = 0.1-1 ms
    write = PUT /kv/{key} {"value": "{value}", "tag": " #1"}
    read = GET /dump
    quorum.command = W={w} ./start "two words"
    """;

  private final Path path;

  TargetFileTest(@TempDir Path directory) {
    path = directory.resolve("t");
  }

  private TargetFile read(String text, Charset charset) throws IOException, CommandException {
    return new TargetFile(Files.writeString(path, text, charset));
  }

  @Test
  void legacyEncodingIsRefusedAtItsLineExceptInAComment() throws Exception {
    Charset legacy = Charset.forName("windows-1252");
    assertThat(read("# café\n" + FILE, legacy).topology()).isEqualTo(Topology.uniform(3, 0.1, 1));
    assertThatThrownBy(() -> read(FILE.replace('"', '”'), legacy))
        .hasMessageContainingAll(":4:", "save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void readsFilesAsPeopleSaveThem(String charset) throws Exception {
    for (String text :
        List.of(
            FILE,
            FILE.replace("\n", " \r\n\r\n"),
            FILE.replace(" = ", ":\t"),
            FILE.replace(' ', '\u00a0'),
            FILE.replace('"', '”').replace('-', '–'),
            FILE.replaceFirst("W=.*", "'$0'"),
            FILE.replace("quorum.command", "QUORUM_COMMAND"),
            FILE.replace("0.1-1 ms", "0.0001 to 0.001 s"),
            FILE.replace("\"{value}\"", "{value}"),
            FILE.replaceFirst("W=.*", "[\"W={w}\", \"./start\", \"two words\"]"))) {
      TargetFile file = read(text, Charset.forName(charset));
      assertThat(file.topology()).isEqualTo(Topology.uniform(3, 0.1, 1));
      assertThat(file.write.describe(file.leader, Map.of("key", "k", "value", "v")))
          .isEqualTo("PUT http://localhost:8000/kv/k {\"value\": \"v\", \"tag\": \" #1\"}");
      ProcessBuilder command = ((TargetFile.ByCommand) file.quorum).command().builder(2, null);
      assertThat(command.command()).containsExactly("./start", "two words");
      assertThat(command.environment().get("W")).isEqualTo("2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 ms|1|t:3: delay",
        "0.1-1|0-1,000|t:3: delay",
        "8001|8000|t:2: followers",
        "{value}|{val}|t:4: write",
        "\"tag\"|tag|valid JSON",
        "read =|raed =|t:5: got 'raed'",
        "read =|# read =|read is missing",
        "read =|write =|conflicts with line 4",
        "{w}|3|where the quorum goes",
        "./start|./stop && ./start|sh -c"
      })
  void namesTheLineToCorrect(String right, String wrong, String message) {
    assertThatThrownBy(() -> read(FILE.replace(right, wrong), StandardCharsets.UTF_8))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"v\": \"{value}\"}|application/json|{\"v\": \"\\\"é &{key}\"}",
        "v={value}|x-www-form-urlencoded|v=%22%C3%A9%20%26%7Bkey%7D",
        "{w}|application/json|3",
        "{value}|text/plain|\"é &{key}"
      })
  void escapesForThePlace(String body, String type, String sent) throws Exception {
    var template =
        new RequestTemplate(
            new Setting(path, 1, "write", "POST /{key}?k={key} " + body), Map.of(), "");
    byte[] request =
        template.encode(
            new NodeUrl("localhost", 8000), Map.of("w", "3", "key", "a/ b", "value", "\"é &{key}"));
    assertThat(new String(request, StandardCharsets.UTF_8))
        .startsWith("POST /a%2F%20b?k=a%2F%20b HTTP")
        .contains(type)
        .endsWith(
            "Content-Length: " + sent.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + sent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"request", "compose", "foreground"})
  void readsTheExamples(String name) throws Exception {
    assertThat(new TargetFile(Path.of("../../docs/examples/targets/" + name + ".target")).followers)
        .hasSize(5);
  }
}
