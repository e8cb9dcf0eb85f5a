package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Python;
import io.quorate.it.support.util.TypeScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  private record Block(String code, String output) {}

  /** The page's blocks in one language, for a new cluster. */
  private List<Block> blocks(String language) throws IOException {
    return blocks("recipes.md", language);
  }

  private List<Block> blocks(String file, String language) throws IOException {
    assumeTrue(!Access.isSecured(), "the recipes present no credentials");
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    String page =
        Files.readString(Path.of("../docs/build", file))
            .replace("\r\n", "\n")
            .replaceAll("http://127.0.0.1:808[01]", cluster.leader().url());
    return Pattern.compile("(?s)```" + language + "\n(.*?)```\n(?:```text\n(.*?)```)?")
        .matcher(page)
        .results()
        .map(match -> new Block(match.group(1), Objects.requireNonNullElse(match.group(2), "")))
        .toList();
  }

  private static void assertOutput(List<Block> blocks, String... command) {
    assertOutput(blocks, new ProcessBuilder(command));
  }

  private static void assertOutput(List<Block> blocks, ProcessBuilder command) {
    assertThat(Command.output(command))
        .isNotEmpty()
        .isEqualToNormalizingNewlines(
            blocks.stream().map(Block::output).collect(Collectors.joining()));
  }

  @Test
  void curlRecipesPrintWhatThePageShows() throws IOException {
    assumeTrue(
        Command.succeeds(new ProcessBuilder("sh", "-c", "command -v curl && command -v jq")),
        "curl or jq is not installed");
    List<Block> blocks = blocks("sh");
    assertOutput(
        blocks,
        "bash",
        "-euo",
        "pipefail",
        "-c",
        blocks.stream().map(Block::code).collect(Collectors.joining()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"recipes.md", "python-client.md"})
  void pythonBlocksPrintWhatThePageShows(String file) throws IOException {
    List<Block> blocks = blocks(file, "python");
    String program = blocks.stream().map(Block::code).collect(Collectors.joining());
    assertOutput(blocks, Python.command("-c", program));
  }

  @Test
  void typeScriptBlocksCompileAndPrintWhatThePageShows() throws IOException {
    TypeScript.assumeBuilt();
    List<Block> blocks = blocks("typescript-client.md", "ts");
    // Within the package, a program can import it by its name.
    Path folder = Files.createDirectories(TypeScript.PROJECT.resolve("build/manual"));
    Files.writeString(
        folder.resolve("program.ts"),
        blocks.stream().map(Block::code).collect(Collectors.joining()));
    Files.writeString(
        folder.resolve("tsconfig.json"),
        """
        {"extends": "../../tsconfig.json", "compilerOptions": {"rootDir": ".", "outDir": "."}, "files": ["program.ts"], "include": []}
        """);

    assertThat(
            Command.run(
                TypeScript.command("node_modules/.bin/tsc", "--project", folder.toString())))
        .isEqualTo(new Command(0, ""));
    assertOutput(blocks, TypeScript.command("node", folder.resolve("program.js").toString()));
  }

  @Test
  @Tag("soak")
  void javaProgramsPrintWhatThePageShows() throws IOException {
    List<Block> programs =
        blocks("java-client.md", "java").stream()
            .filter(block -> block.code().contains(" void main("))
            .toList();
    assertThat(programs).isNotEmpty();
    for (Block program : programs) {
      Path source = Files.writeString(nodes.directory().resolve("Program.java"), program.code());
      assertOutput(
          List.of(program),
          Jars.java(),
          "-cp",
          System.getProperty("java.class.path"),
          source.toString());
    }
  }

  @Test
  void javaRecipesPrintWhatThePageShows() throws IOException {
    List<Block> blocks = blocks("java");
    // The first empty line ends the imports.
    String program =
        blocks.stream()
                .map(Block::code)
                .collect(Collectors.joining())
                .replaceFirst(
                    "\n\n",
                    "\nclass Recipes { public static void main(String[] args) throws Exception {\n")
            + "}}";
    Path source = Files.writeString(nodes.directory().resolve("Recipes.java"), program);
    assertOutput(
        blocks, Jars.java(), "-cp", System.getProperty("java.class.path"), source.toString());
  }
}
