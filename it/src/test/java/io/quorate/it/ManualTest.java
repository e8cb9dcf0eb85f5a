package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the manual's links, and that its commands can be pasted into bash and default zsh. */
final class ManualTest {
  private static final Path ROOT = Path.of("..");
  private static final String SHELL_BLOCK = "(?s)```sh\n(.*?)\\s*```";

  /** What must not occur in a block once its quoted text is removed. */
  private static final Map<String, String> HAZARDS =
      Map.of(
          "interactive zsh has no comments", "(?<!\\S)#",
          "glob or history expansion", "[?*\\[!]",
          "a prompt, or an unquoted variable, which only bash splits", "(?m)^(?!\\w+=\\S*$).*\\$",
          "a placeholder or output", "(?m)<[\\w-]+>|…|^\\{",
          "a command that blocks or reads the terminal is not the last",
              "(quorate (node|cluster|play|watch)|port-forward|curl -N|compose run|sudo)"
                  + "[^<\n]*(?<!&)\n");

  static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      Stream<Path> others =
          Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "charts/README.md")
              .map(ROOT::resolve);
      return Stream.concat(others, docs.filter(file -> file.toString().endsWith(".md"))).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void blocksCanBePastedAndLinksResolve(Path page) throws IOException {
    String text = Files.readString(page).replace("\r\n", "\n");

    assertThat(pasteHazards(text)).as("blocks of %s", page).isEmpty();
    assertThat(brokenLinks(page, text)).as("links of %s", page).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quorate cluster & # kill %1 stops it",
        "curl http://a/k?w=1",
        "quorate put k \"hello!\"",
        "quorate get $flags",
        "quorate get <key>",
        "quorate cluster \\\n  --port 0\nquorate get k"
      })
  void plantedHazardIsFound(String commands) {
    assertThat(pasteHazards("```sh\n" + commands + "\n```")).hasSize(1);
  }

  @Test
  void unmarkedBlockAndBrokenLinksAreFound() throws IOException {
    assertThat(pasteHazards("Run:\n\n    quorate get k\n")).hasSize(1);
    assertThat(brokenLinks(ROOT.resolve("README.md"), "[a](#quorate) [b](#no) [c](no.md)"))
        .containsExactly("#no", "no.md");
  }

  private static List<String> pasteHazards(String text) {
    List<String> found = new ArrayList<>();
    for (String block : findAll(SHELL_BLOCK, text)) {
      // Double quotes do not prevent history expansion, so text with a ! stays.
      String bare = block.replaceAll("\\\\\n|'[^']*'|\"[^\"!]*\"|\\$\\(", "");
      HAZARDS.forEach(
          (reason, hazard) -> {
            if (Pattern.compile(hazard).matcher(bare).find()) {
              found.add(reason + ": " + block);
            }
          });
    }
    String command =
        "(?:\n {4,}|```\\w*\n)((?:\\$ |\\./|[A-Z_]+=\\S* |(?:quorate|curl|docker|kubectl) ).*)";
    findAll(command, text.replaceAll(SHELL_BLOCK, ""))
        .forEach(line -> found.add("not in a block marked sh: " + line));
    return found;
  }

  private static List<String> brokenLinks(Path page, String text) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : findAll("(?:]\\(|(?:src|href)=\")(?!https?:)([^)\"]+)", text)) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static List<String> anchors(Path page) throws IOException {
    return findAll("(?m)^#+ (.*)", Files.readString(page)).stream()
        .map(title -> title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  /** The first group of each match. */
  private static List<String> findAll(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
