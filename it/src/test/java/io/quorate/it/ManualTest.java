package io.quorate.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.function.Predicate.not;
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

/**
 * Checks the links within the manual and into it, and that its commands can be pasted into bash and
 * default zsh.
 */
final class ManualTest {
  private static final Path ROOT = Path.of("..");
  private static final Path README = ROOT.resolve("README.md");
  private static final Path INDEX = ROOT.resolve("docs/README.md");

  /** The site's generator, with its libraries and its output. Its build checks its own links. */
  private static final Path SITE = ROOT.resolve("docs/site");

  private static final List<String> PAGES_OUTSIDE_DOCS =
      List.of(
          "README.md",
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "SECURITY.md",
          "charts/README.md",
          "docker/README.md",
          "python/DESIGN.md",
          "typescript/DESIGN.md",
          "server/node/src/main/resources/io/quorate/http/page/README.md",
          "server/src/main/resources/io/quorate/node/warm-up.md");

  private static final String SHELL_BLOCK = "(?s)```sh\n(.*?)\\s*```";

  /** A page as messages, comments and settings name it: by its path from the root. */
  private static final String PAGE_REFERENCE = "(?<![\\w-])(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)";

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
    List<Path> pages = new ArrayList<>(PAGES_OUTSIDE_DOCS.stream().map(ROOT::resolve).toList());
    try (Stream<Path> entries = Files.list(ROOT.resolve("docs"))) {
      // The site may be building, so its folder is not entered.
      for (Path entry : entries.filter(not(SITE::equals)).toList()) {
        try (Stream<Path> files = Files.walk(entry)) {
          files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
      }
    }
    return pages;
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
  void pagesThatMessagesAlertsAndSourcesNameExist() throws IOException {
    List<String> references = new ArrayList<>();
    for (Path source : sources()) {
      // Some files are binary, and every byte is valid in this encoding.
      List<String> named = findAll(PAGE_REFERENCE, Files.readString(source, ISO_8859_1));
      assertThat(broken(README, named)).as("pages that %s names", source).isEmpty();
      references.addAll(named);
    }
    assertThat(references).contains("docs/operate/access.md", "docs/learn/target.md");
  }

  @Test
  void everyPageIsInAnIndex() throws IOException {
    List<Path> listed = new ArrayList<>();
    for (Path index : List.of(INDEX, INDEX.resolveSibling("internals/README.md"))) {
      findAll("]\\(([^)#]+)", Files.readString(index))
          .forEach(link -> listed.add(index.resolveSibling(link).normalize()));
    }
    assertThat(pages())
        .filteredOn(page -> page.startsWith(ROOT.resolve("docs")) && !page.equals(INDEX))
        .isSubsetOf(listed);
  }

  /** The files in the root, of every module and of the deployments, but no build output. */
  private static List<Path> sources() throws IOException {
    List<Path> roots = new ArrayList<>();
    try (Stream<Path> entries = Files.walk(ROOT, 2)) {
      for (Path entry : entries.toList()) {
        if (Files.isRegularFile(entry) && ROOT.equals(entry.getParent())) {
          roots.add(entry);
        }
        Stream.of("src", "tests", "pom.xml", "README.md").map(entry::resolve).forEach(roots::add);
      }
    }
    Stream.of(".ci", "docker", "kubernetes", "docs/examples")
        .map(ROOT::resolve)
        .forEach(roots::add);
    List<Path> sources = new ArrayList<>();
    for (Path root : roots.stream().filter(Files::exists).toList()) {
      try (Stream<Path> files = Files.walk(root)) {
        files
            .filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".pyc"))
            .forEach(sources::add);
      }
    }
    return sources;
  }

  @Test
  void unmarkedBlockAndBrokenLinksAreFound() throws IOException {
    assertThat(pasteHazards("Run:\n\n    quorate get k\n")).hasSize(1);
    assertThat(brokenLinks(README, "[a](#quorate) [b](#no) [c](no.md)"))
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
    return broken(page, findAll("(?:]\\(|(?:src|href)=\")(?!https?:)([^)\"]+)", text));
  }

  private static List<String> broken(Path page, List<String> links) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links) {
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
