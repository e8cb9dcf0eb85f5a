package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.TypeScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's commands install the TypeScript client of the last commit, without a build. */
@Timeout(600)
final class TypeScriptInstallIT {
  private static final Path ROOT = TypeScript.PROJECT.resolve("..").normalize();
  private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

  /** From this version on, npm runs only the scripts that the project has approved. */
  private static final int NPM_WITH_APPROVALS = 12;

  @TempDir private Path directory;

  @BeforeEach
  void createProject() throws IOException {
    Path project = Files.createDirectory(directory.resolve("project"));
    Files.writeString(project.resolve("package.json"), "{}");
  }

  @Test
  void folderOfAFreshCheckoutIsBuiltOnceAndAgainAfterAChange() throws IOException {
    shell("git clone --quiet --depth 1 \"$URL\" \"$CHECKOUT\"");
    shell(block("npm install ~/quorate/typescript"));
    if (Integer.parseInt(shell("npm --version | cut -d. -f1")) >= NPM_WITH_APPROVALS) {
      shell(block("npm install-scripts"));
    }
    assertLoads();

    shell("touch node_modules/quorate/dist/kept && npm rebuild quorate");
    assertThat(directory.resolve("project/node_modules/quorate/dist/kept")).exists();

    shell("echo 'export const added = 1;' >>\"$CHECKOUT/typescript/src/index.ts\"");
    shell("npm rebuild quorate");
    assertThat(shell("node --print 'require(\"quorate\").added'")).isEqualTo("1");
  }

  @Test
  @Tag("soak")
  void packageFromAGitUrlNeedsNoCloneAfterwardsAndAlsoInstallsUnpacked() throws IOException {
    shell(block("git clone"));
    shell("rm -rf \"$CHECKOUT\" && npm ci");
    assertLoads();

    shell("tar -xzf quorate-*.tgz && npm install ./package");
    assertLoads();
  }

  private void assertLoads() {
    String program =
        "import(\"quorate\").then((esm) => console.log(esm.Client.name, require(\"quorate\").Op.name))";
    assertThat(shell("node --no-experimental-require-module --eval '" + program + "'"))
        .isEqualTo("Client Op");
  }

  /** The manual's block that starts with this text, with the paths of the test. */
  private static String block(String start) throws IOException {
    return BLOCK
        .matcher(Files.readString(ROOT.resolve("docs/build/typescript-client.md")))
        .results()
        .map(match -> match.group(1))
        .filter(commands -> commands.startsWith(start))
        .findFirst()
        .orElseThrow()
        .replace("~/quorate", "\"$CHECKOUT\"")
        .replace("file:///srv/git/quorate.git", "\"$URL\"");
  }

  private String shell(String commands) {
    ProcessBuilder shell = TypeScript.command("sh", "-ec", commands);
    Map<String, String> environment = shell.environment();
    environment.put("URL", ROOT.toUri().toString());
    environment.put("CHECKOUT", directory.resolve("fresh checkout").toString());
    environment.put("NODE_ENV", "production"); // npm then omits the compiler by default
    environment.put("npm_config_prefer_offline", "true");
    environment.put("npm_config_audit", "false");
    return Command.output(shell.directory(directory.resolve("project").toFile())).strip();
  }
}
