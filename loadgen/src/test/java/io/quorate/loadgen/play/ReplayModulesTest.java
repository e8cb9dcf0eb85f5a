package io.quorate.loadgen.play;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A change to the page's modules cannot silently break saved sessions. */
final class ReplayModulesTest {

  private static final Pattern IMPORT = Pattern.compile("(?m)^import \\{([^}]+)} from '(.+)';");
  private static final Pattern NAME = Pattern.compile("\\w+");

  private final Map<String, String> sources = ReplayModules.sources();

  @Test
  void everyImportedNameIsExportedByAnEmbeddedModule() {
    List<MatchResult> imports =
        IMPORT.matcher(String.join("\n", sources.values())).results().toList();
    assertThat(imports).isNotEmpty();
    for (MatchResult statement : imports) {
      for (MatchResult name : NAME.matcher(statement.group(1)).results().toList()) {
        assertThat(sources.get(statement.group(2)))
            .as(statement.group())
            .containsPattern("export (async )?\\w+ " + name.group() + "\\b");
      }
    }
  }

  @Test
  void noEmbeddedModuleCallsFetch() {
    assertThat(sources).containsKeys("main.js", "replay.js");
    sources.forEach((name, source) -> assertThat(source).as(name).doesNotContain(" fetch("));
  }
}
