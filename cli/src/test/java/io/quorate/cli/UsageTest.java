package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRunner;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes that are found before any request is sent. */
final class UsageTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private int run(String line) throws IOException {
    String[] words = line.split(" ", -1);
    var terminal =
        new Terminal(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            Map.of("QUORATE_URL", "http://127.0.0.1:1"));
    return CommandRunner.run("help", terminal, words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gte k | unknown command",
        "get | KEY",
        "get k --url localhost | a URL like",
        "put k v --ttl 30 | its unit",
        "put k v --grace 10s | --ttl 30s",
        "put k v --ttl keep --grace 10s | --ttl 30s",
        "put k v --ttl 1m --grace 0s | 1 ms or more",
        "lock name --grace 10s true | --grace",
        "put k v --w some | majority",
        "put k v --if-match 7 | such as 1.42",
        "put k v --if-match 1.7 --if-absent | exclude each other",
        "put k caf\ufffd | locale",
        "incr k 1.5 | long",
        "delete k --prefix --if-match 1.1 | one key",
        "lock name | CMD",
        "lock name --ttl 1ms true | a second",
        "get k --timeout 1h | 300s",
        "get k --ca missing.pem | no file",
        "top --limit 0 | 1 to 100",
        "top --interval 1m | 1ms to 10s",
        "du --limit 1001 | 1 to 1000",
        "du --delimiter= | such as /",
        "holder | KEY",
        "events --since 10 | its unit",
        "events --key config/a | without a flag",
        "backup missing/file | directory",
        "backup file --keep 7d | --follow",
        "backup folder --follow --keep 7 | such as 12h",
        "backup file --min-free 1G | --follow",
        "backup folder --follow --min-free 5 | such as 500M",
        "verify missing | does not exist",
        "backup - --follow | a folder",
        "revert config/ | --at",
        "revert  --at 1.1 | --all-keys",
        "revert config/ --at noon | a revision such as",
        "history k --summary | needs --prefix",
        "history k --from missing | a backup file",
        "restore - --at 1.1 --data-dir new | only one moment"
      })
  void mistakeGetsOneLineAndStatusTwo(String line, String cause) throws IOException {
    assertThat(run(line)).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(err.toString(StandardCharsets.UTF_8).lines())
        .singleElement()
        .asString()
        .contains(cause);
    assertThat(out.size()).isZero();
  }

  @Test
  void versionHasAJsonForm() throws IOException {
    assertThat(run("version --json")).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("{\"version\":\"");
  }

  @Test
  void textStaysInItsCell() {
    assertThat(Formats.visible("\u00e9\t\n\\\u001b")).isEqualTo("\u00e9\\t\\n\\\\\\x1b");
    assertThat(Formats.visible(new byte[] {-1, 'a'})).isEqualTo("\\xff\\x61");
  }
}
