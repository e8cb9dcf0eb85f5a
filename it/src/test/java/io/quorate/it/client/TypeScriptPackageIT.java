package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.TypeScript;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The TypeScript client as npm installs it from its tarball, outside the checkout. */
@Tag("soak")
@Tag("tls")
@Timeout(900)
final class TypeScriptPackageIT {
  private static final int KILLS = 5;

  /** Is compiled both as an ES module and as CommonJS. */
  private static final String PROGRAM =
      """
      import { readFileSync } from "node:fs";
      import { Client } from "quorate";

      async function main(): Promise<void> {
        const { QUORATE_URL = "", QUORATE_TOKEN_FILE } = process.env;
        const token = QUORATE_TOKEN_FILE && readFileSync(QUORATE_TOKEN_FILE, "utf8");
        await using client = new Client(QUORATE_URL, { token });
        const sum: bigint = await client.withLock("lock", { ttl: 60_000 }, () => client.increment("n"));
        console.log(typeof module, String(sum));
      }
      void main();
      """;

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;

  @BeforeEach
  void install() throws IOException {
    // The script prepare could build the client again, while other tests use it.
    Command.output(
        TypeScript.command(
            "npm", "pack", "--silent", "--ignore-scripts", "--pack-destination=" + directory));
    Files.writeString(directory.resolve("package.json"), "{\"type\": \"module\"}");
    Command.output(
        command("npm", "install", "--offline", "--no-audit", "quorate-" + Jars.VERSION + ".tgz"));
  }

  @Test
  void packageHasTypesAndWorksFromAnEsModuleAndFromCommonJs() throws IOException {
    Files.writeString(directory.resolve("program.mts"), PROGRAM);
    Files.writeString(directory.resolve("program.cts"), PROGRAM);
    Path modules = TypeScript.PROJECT.resolve("node_modules");
    Files.writeString(
        directory.resolve("tsconfig.json"),
        """
        {"compilerOptions": {"strict": true, "module": "node16", "target": "es2022", "lib": ["es2022"],
          "types": ["node"], "typeRoots": ["TYPE_ROOT"]}}
        """
            .replace("TYPE_ROOT", modules.resolve("@types").toString()));
    assertThat(Command.run(command(modules.resolve(".bin/tsc").toString())))
        .isEqualTo(new Command(0, ""));
    String url = nodes.processes(ClusterPlan.of(0)).leader().url();

    assertThat(node(url, "program.mjs")).isEqualTo("undefined 1");
    assertThat(node(url, "program.cjs")).isEqualTo("object 2");
    // As before Node 20.19, which cannot require an ES module.
    assertThat(node(url, "--no-experimental-require-module", "program.cjs")).isEqualTo("object 3");
  }

  @Test
  void twoProcessesOfTheExampleCountExactlyWhileLeadersAreKilledAndEndOnSigterm()
      throws IOException {
    Path build = TypeScript.PROJECT.resolve("build");
    Files.copy(build.resolve("examples/counter.js"), directory.resolve("counter.js"));
    Files.copy(build.resolve("test/count.js"), directory.resolve("count.js"));
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    ProcessBuilder count = command("node", "count.js").redirectError(Redirect.INHERIT);
    count.environment().put("QUORATE_URL", cluster.awaitSettled().leader().url());

    assertThat(LeaderKills.during(count, cluster, KILLS))
        .isEqualTo("2000 distinct sums up to 2000, exits [[0,null],[0,null]]");
  }

  private String node(String url, String... arguments) {
    ProcessBuilder node = command("node");
    node.command().addAll(List.of(arguments));
    node.environment().put("QUORATE_URL", url);
    return Command.output(node).strip();
  }

  private ProcessBuilder command(String... command) {
    return TypeScript.command(command).directory(directory.toFile());
  }
}
