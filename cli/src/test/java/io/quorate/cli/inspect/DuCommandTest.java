package io.quorate.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.Screen;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class DuCommandTest {
  @AutoClose private final ScriptedNode node = new ScriptedNode("leader");

  /** The folder b/ is the largest, but not on any single page. */
  private void respondWithThreePages() {
    node.respond(
        """
        {'keys':2,'bytes':1500,'next':'b/1','largest':[{'key':'a/1','bytes':897}],
         'folders':[{'prefix':'a/','keys':1,'bytes':900},{'prefix':'b/','keys':1,'bytes':600}]}
        """);
    node.respond(
        """
        {'keys':3,'bytes':1450,'next':'d/1','largest':[{'key':'d/1','bytes':797}],
         'folders':[{'prefix':'d/','keys':1,'bytes':800},{'prefix':'b/','keys':1,'bytes':600}],
         'omitted_folders':1}
        """);
    node.respond("{'keys':1,'bytes':50,'direct_keys':1,'direct_bytes':50,'folders':[]}");
  }

  @Test
  void foldersAreAddedUpAcrossPages() {
    respondWithThreePages();
    assertThat(Run.of(node.url(), "du --limit 1").out())
        .isEqualTo(
            """
            2.9 KiB in 6 keys

               SIZE  SHARE  KEYS  FOLDER
            1.2 KiB    40%     2  b/
            1.7 KiB    58%     3  (3 more folders)
               50 B     2%     1  (keys at this level)

            VALUE  KEY
            897 B  a/1
            """);
  }

  @Test
  void jsonHasTheTotals() {
    respondWithThreePages();
    assertThat(Run.of(node.url(), "du --limit 1 --json").out())
        .isEqualToIgnoringNewLines(
            """
            {"keys":6,"bytes":3000,"direct_keys":1,"direct_bytes":50,
            "folders":[{"prefix":"b/","keys":2,"bytes":1200}],"omitted_folders":3,
            "largest":[{"key":"a/1","bytes":897}]}
            """);
  }

  @Test
  void barFitsTheWindowAndIsErased() {
    var err = new ByteArrayOutputStream();
    try (var progress =
        new ScanProgress(new PrintStream(err, true, UTF_8), new Screen(24, 37), () -> 0)) {
      progress.update(10, 90);
    }
    assertThat(err.toString(UTF_8))
        .isEqualTo(Screen.ERASE_LINE + "[###" + "-".repeat(27) + "] 10%" + Screen.ERASE_LINE);
  }

  @Test
  void progressInAPipeIsAnOccasionalLine() {
    var err = new ByteArrayOutputStream();
    var clock = new AtomicLong();
    try (var progress = new ScanProgress(new PrintStream(err, true, UTF_8), null, clock::get)) {
      progress.update(10, 90);
      clock.set(Duration.ofSeconds(5).toNanos());
      progress.update(20, 80);
      progress.update(30, 70);
    }
    assertThat(err.toString(UTF_8).lines()).containsExactly("scanned 20%, 20 of ~100 keys");
  }
}
