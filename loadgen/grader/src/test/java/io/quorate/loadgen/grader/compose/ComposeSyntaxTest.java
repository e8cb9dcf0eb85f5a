package io.quorate.loadgen.grader.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ComposeSyntaxTest {
  private static final Path FILE = Path.of("compose.yml");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:\t\n  b:\tx\ty\t# note\n",
        "# 🙂\n\t# note\na:\t&n\t{b:\t'x\ty'}\t\r\n",
        "{\n\t\"a\": {\n\t\t\"b\": \"x\\ty\"\n\t}\n}",
        "a:\n  b: |-\t\n    x\ty\n"
      })
  void tabSeparatesTokensAndStaysInValues(String yaml) throws Exception {
    assertThat(ComposeYaml.parse(FILE, yaml, SourceCheck.NONE))
        .isEqualTo(List.of(Map.of("a", Map.of("b", "x\ty"))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a: !!set {env_file: x}",
        "a: !!pairs [path: x]",
        "!!binary ZW52X2ZpbGU=: x",
        "!!merge env_file: [path: x]"
      })
  void tagThatCouldHideAKeyIsAcceptedInATrustedFile(String yaml) throws Exception {
    assertThat(ComposeYaml.parse(FILE, yaml, SourceCheck.NONE)).hasSize(1);
  }

  @Test
  void ordinaryTagsAreAccepted() throws Exception {
    assertThat(
            ComposeYaml.parseWithMergeTags(
                FILE, "!!merge <<: {a: !!str 1}\nb: !override [x]", SourceCheck.NONE))
        .isEqualTo(List.of(Map.of("a", "1", "b", List.of("x"))));
  }

  @Test
  void tabDoesNotIndent() {
    assertThatThrownBy(() -> ComposeYaml.parse(FILE, "a:\n\tb: 1", SourceCheck.NONE))
        .hasMessageContaining("compose.yml:2");
  }

  @Test
  void laterDocumentOverrides(@TempDir Path directory) throws Exception {
    Files.writeString(
        directory.resolve(FILE),
        "services: {a: {environment: [A=1, B=1]}}\n---\nservices: {a: {environment: [B=2]}}\n---\n");
    var project = ComposeProject.preview(directory, Map.of(), SourceCheck.NONE);
    assertThat(project.services.get(0).environment()).isEqualTo(Map.of("A", "1", "B", "2"));
  }

  @Test
  void nestedAndCircularAliasesAreRefused() {
    StringBuilder nested = new StringBuilder("x-0: &a0 [x]\n");
    for (int level = 1; level < 20; level++) {
      nested.append(
          "x-" + level + ": &a" + level + " [" + ("*a" + (level - 1) + ", ").repeat(9) + "]\n");
    }
    for (String yaml : List.of(nested.toString(), "a: &a [*a]")) {
      assertThatThrownBy(() -> ComposeYaml.parse(FILE, yaml, SourceCheck.NONE))
          .hasMessageContaining("aliases expand");
    }
  }

  @Test
  void longLineOfVariablesIsRefused(@TempDir Path directory) throws Exception {
    String gap = " ".repeat(15_000);
    Path file =
        Files.writeString(
            directory.resolve(".env"), "A=x" + gap + "y # note\nB='$A #' # note\nC=\"$B\" \nD=a#b");
    Variables none = new Variables(Map.of());
    assertThat(none.read(file))
        .isEqualTo(Map.of("A", "x" + gap + "y", "B", "$A #", "C", "$A #", "D", "a#b"));
    Files.writeString(file, "A=x" + gap.repeat(4) + "y");
    assertThatThrownBy(() -> none.read(file)).hasMessageContainingAll(".env:1", "shorten");
  }
}
