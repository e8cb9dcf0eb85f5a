package io.quorate.loadgen.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreLogTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          step~#7 1.2 ERROR: No matching distribution~failed to solve: process did not complete successfully @ ERROR: No matching distribution
          a-1  | Traceback:~a-1  |     raise KeyError(key)~a-1  | KeyError: PORT @ KeyError: PORT
          a-1  | Error: Cannot find module x~a-1  |     at onError (loader)~a-1  | Node.js v22 @ Error: Cannot find module x
          a-1  | starting~a-1  | usage: app PORT @ usage: app PORT
          """)
  void causeIsTheLastErrorThatIsNoConsequence(String lines, String cause) {
    assertThat(StoreLog.cause(lines.replace('~', '\n'))).isEqualTo(cause);
  }

  @Test
  void searchForRoutesDoesNotDisplaceTheError(@TempDir Path directory) throws Exception {
    String prefix = "leader-1  | 2026-01-01T00:00:00Z ";
    String text =
        (prefix + "KeyError: 'key'\n").repeat(2)
            + (prefix + "\"PUT /set HTTP/1.1\" 404 Not Found\n").repeat(900);
    StoreLog log = StoreLog.read(Files.writeString(directory.resolve("log"), text));
    assertThat(log.errors()).containsExactly("KeyError: 'key'");
    assertThat(log.end()).contains("KeyError").doesNotContain("PUT");
  }
}
