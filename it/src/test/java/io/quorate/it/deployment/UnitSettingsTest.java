package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The restore script for systemd finds the folder that the node uses, or refuses. */
@EnabledOnOs(OS.LINUX)
final class UnitSettingsTest {

  /** A function stands in for systemctl, and takes each property from the variable of its name. */
  private static final String SCRIPT =
      """
      systemctl() { if [ $# = 5 ]; then echo "${!4:-}"; else echo "${OTHERS:-}"; fi; }
      . ../cli/src/main/archive/systemd/with-settings.sh printenv DATA_DIR
      """;

  private final Map<String, String> properties =
      new HashMap<>(Map.of("Environment", "DATA_DIR=/default \"OTHER=a b\"", "MainPID", "0"));

  @TempDir private Path directory;

  private Command readSettings(String file) throws IOException {
    Files.writeString(directory.resolve("my node.env"), file);
    ProcessBuilder script = new ProcessBuilder("bash", "-c", SCRIPT);
    script.environment().putAll(properties);
    script.environment().put("EnvironmentFiles", directory + "/*.env (ignore_errors=yes)");
    return Command.run(script.redirectErrorStream(true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DATA_DIR=/new disk",
        "DATA_DIR=/old\r\n  DATA_DIR = /new disk \r\n",
        "DATA_DIR='/new disk'\n# DATA_DIR=/old\n;DATA_DIR=/old",
        "DATA_DIR=/new \\\ndisk\n",
        "DATA_DIR=\"/new\\\n disk\"\n",
        "DATA_DIR=/new disk\nOTHER=a\\\nDATA_DIR=/old\n",
        "OTHER=a\\\\\nDATA_DIR=/new disk\n",
        "OTHER=a\\ \nDATA_DIR=/new disk\n",
        "OTHER=\"a \\\" b\"\nDATA_DIR=/new disk\nexport DATA_DIR=/old\n"
      })
  void fileIsReadAsSystemdReadsIt(String file) throws IOException {
    assertThat(readSettings(file)).isEqualTo(new Command(0, "/new disk\n"));
  }

  @Test
  void laterFileOfAWildcardWins() throws IOException {
    Files.writeString(directory.resolve("Z.env"), "DATA_DIR=/first");
    assertThat(readSettings("").printed()).isEqualTo("/first\n");
    assertThat(readSettings("DATA_DIR=/last").printed()).isEqualTo("/last\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OTHER='a\nDATA_DIR=/old\n'",
        "DATA_DIR=\"/new\"/disk",
        "DATA_DIR=/new\\ disk",
        "# comment \\\nDATA_DIR=/new",
        "DATA_DIR=relative",
        "DATA_DIR="
      })
  void uncertainFileIsRefused(String file) throws IOException {
    assertRefused(readSettings(file), "; ");
  }

  @ParameterizedTest
  @CsvSource({
    "NeedDaemonReload=yes, daemon-reload",
    "UnsetEnvironment=DATA_DIR, UnsetEnvironment=",
    "ExecStart={ argv[]=env DATA_DIR=/new quorate node }, ExecStart=",
    "BindPaths=/new:/default:rbind, BindPaths="
  })
  void unitThatMovesTheFolderInAnotherWayIsRefused(String setting, String cause)
      throws IOException {
    properties.put("OTHERS", setting);
    assertRefused(readSettings(""), cause);
  }

  @Test
  void nodeThatRunsOnAnotherFolderIsRefused() throws IOException {
    ProcessBuilder standIn = new ProcessBuilder("cat");
    standIn.environment().put("DATA_DIR", "/actual");
    Process node = Command.start(standIn);
    try {
      // The kernel shows a new program's variables only once it has loaded that program.
      node.getOutputStream().write('\n');
      node.getOutputStream().flush();
      assertThat(node.getInputStream().read()).isEqualTo('\n');
      properties.put("MainPID", Long.toString(node.pid()));
      assertRefused(readSettings(""), "runs with DATA_DIR=/actual");
      assertThat(readSettings("DATA_DIR=/actual").status()).isZero();
    } finally {
      node.destroy();
    }
  }

  private static void assertRefused(Command result, String cause) {
    assertThat(result.status()).as(result.printed()).isEqualTo(1);
    assertThat(result.printed()).hasLineCount(1).contains(cause);
  }
}
