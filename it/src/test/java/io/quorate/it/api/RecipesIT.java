package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.ManualPage;
import io.quorate.it.support.util.ManualPage.Block;
import io.quorate.it.support.util.Python;
import io.quorate.it.support.util.TypeScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the blocks of docs/build/recipes.md, and compares their output with the text blocks after
 * them.
 */
final class RecipesIT {
  @RegisterExtension private final Nodes nodes = new Nodes();

  /** The page's blocks in one language, for a new cluster. */
  private ManualPage page(String file, String language) {
    assumeTrue(!Access.isSecured(), "the recipes present no credentials");
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    return ManualPage.read(Path.of("../docs/build", file), language, cluster.leader().url());
  }

  private static void assertOutput(String expected, String... command) {
    assertOutput(expected, new ProcessBuilder(command));
  }

  private static void assertOutput(String expected, ProcessBuilder command) {
    assertThat(Command.output(command)).isNotEmpty().isEqualToNormalizingNewlines(expected);
  }

  @Test
  void curlRecipesPrintWhatThePageShows() {
    assumeTrue(
        Command.succeeds(new ProcessBuilder("sh", "-c", "command -v curl && command -v jq")),
        "curl or jq is not installed");
    ManualPage page = page("recipes.md", "sh");
    assertOutput(page.output(), "bash", "-euo", "pipefail", "-c", page.code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"recipes.md", "python-client.md"})
  void pythonBlocksPrintWhatThePageShows(String file) {
    ManualPage page = page(file, "python");
    assertOutput(page.output(), Python.command("-c", page.code()));
  }

  @Test
  void typeScriptBlocksCompileAndPrintWhatThePageShows() throws IOException {
    TypeScript.assumeBuilt();
    ManualPage page = page("typescript-client.md", "ts");
    // Within the package, a program can import it by its name.
    Path folder = Files.createDirectories(TypeScript.PROJECT.resolve("build/manual"));
    Files.writeString(folder.resolve("program.ts"), page.code());
    Files.writeString(
        folder.resolve("tsconfig.json"),
        """
        {"extends": "../../tsconfig.json", "compilerOptions": {"rootDir": ".", "outDir": "."}, "files": ["program.ts"], "include": []}
        """);

    assertThat(
            Command.run(
                TypeScript.command("node_modules/.bin/tsc", "--project", folder.toString())))
        .isEqualTo(new Command(0, ""));
    assertOutput(
        page.output(), TypeScript.command("node", folder.resolve("program.js").toString()));
  }

  @Test
  @Tag("soak")
  void javaProgramsPrintWhatThePageShows() throws IOException {
    List<Block> programs = page("java-client.md", "java").javaPrograms();
    assertThat(programs).isNotEmpty();
    for (Block program : programs) {
      Path source = Files.writeString(nodes.directory().resolve("Program.java"), program.code());
      assertOutput(
          program.output(),
          Jars.java(),
          "-cp",
          System.getProperty("java.class.path"),
          source.toString());
    }
  }

  @Test
  void javaRecipesPrintWhatThePageShows() throws IOException {
    ManualPage page = page("recipes.md", "java");
    Path source =
        Files.writeString(nodes.directory().resolve("Recipes.java"), page.codeAsJavaClass());
    assertOutput(
        page.output(),
        Jars.java(),
        "-cp",
        System.getProperty("java.class.path"),
        source.toString());
  }
}
