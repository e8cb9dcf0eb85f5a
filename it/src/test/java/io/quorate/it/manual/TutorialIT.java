package io.quorate.it.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial from top to bottom, and compares each response with the page. */
final class TutorialIT {
  private static final String PAGE = "docs/start/tutorial.md";

  @Test
  @Runs(page = PAGE)
  void eachCommandPrintsWhatThePageShows(@TempDir Path directory) throws IOException {
    List<ShellBlock> blocks = ShellBlock.allOf(PAGE);
    ShellBlock cluster = blocks.get(0);
    ShellBlock javaClient = blocks.get(blocks.size() - 1);
    try (Workstation workstation = new Workstation(directory)) {
      Terminal first = workstation.startCluster(cluster, 6);
      Terminal terminal = workstation.open();
      for (ShellBlock block : blocks.subList(1, blocks.size() - 1)) {
        Pattern shown = shownFor(block, terminal);
        if (block.code().startsWith("curl -N")) {
          workstation.open().start(block, printed -> assertShows(printed, shown));
        } else if (changesNothing(block)) {
          // A reader is slower than the followers, and a test is not.
          Eventually.asserted(() -> assertShows(terminal.run(block), shown));
        } else {
          assertShows(terminal.run(block), shown);
        }
      }

      assertLocalReadShowsAFollowerThatLags(terminal);

      first.close();
      workstation.startCluster(cluster, 6);
      assertShows(terminal.run(javaClient), shownFor(javaClient, terminal));
    }
  }

  private static void assertLocalReadShowsAFollowerThatLags(Terminal terminal) {
    String leader = terminal.adapted("http://127.0.0.1:8080");
    String delay = "'{\"min_delay_ms\":30000,\"max_delay_ms\":30000}'";
    terminal.type("curl -fsS -X PATCH -d " + delay + " " + leader + "/v1/config");
    terminal.type("curl -fsS -X PUT -d newer '" + leader + "/v1/kv/greeting?w=0'");
    assertThat(terminal.run(ShellBlock.of(PAGE, "consistency=local")).strip()).isEqualTo("next");
  }

  private static boolean changesNothing(ShellBlock block) {
    return !block.code().contains(" -X ") || block.output().contains("idempotency-replayed");
  }

  /** The page wraps long lines, leaves out what it marks with an ellipsis, and has other times. */
  private static Pattern shownFor(ShellBlock block, Terminal terminal) {
    String text = terminal.adapted(block.output()).strip().replaceAll("\n +", "");
    String regex =
        Stream.of(text.split("\\s*…\\s*|(?<=\"expires_at_ms\":)\\d+", -1))
            .map(Pattern::quote)
            .collect(joining(".*"));
    return Pattern.compile(regex, Pattern.DOTALL);
  }

  private static void assertShows(String printed, Pattern shown) {
    assertThat(printed.replace("\r\n", "\n").strip()).matches(shown);
  }
}
