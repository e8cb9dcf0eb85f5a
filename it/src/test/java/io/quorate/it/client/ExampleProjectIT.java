package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client's and the test kit's jars work in an application's own project. */
final class ExampleProjectIT {
  private static final String TEST = "src/test/java/VisitsTest.java";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(300)
  @Tag("soak")
  void exampleRunsAsASeparateProject(@TempDir Path directory) throws IOException {
    ExampleProject project = ExampleProject.copy("java-client", directory);
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    ProcessBuilder maven =
        project.maven("test", "exec:java", "-Dexec.args=" + cluster.follower(1).url());
    // The test kit must not read this.
    maven.environment().put("MAX_WATCHES", "invalid");
    assertThat(Command.output(maven))
        .containsSubsequence(
            "hello", "visits: 1", "done by holder", "cached: [greeting, report, visits]");
    assertThat(project.read("target/surefire-reports/VisitsTest.txt"))
        .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    assertThat(Files.readString(ExampleProject.ROOT.resolve("docs/build/testkit.md")))
        .contains(project.read(TEST));
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "testkit"})
  void jarAddsNoLibraryOrServiceToAnApplication(String module) throws IOException {
    try (ZipFile jar = new ZipFile(ExampleProject.jarOf(module).toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .filteredOn(name -> !name.endsWith("/") && !name.startsWith("io/quorate/"))
          .allMatch(
              name -> name.matches("module-info.class|META-INF/.*(MANIFEST|LICENSE|NOTICE).*"));
    }
  }

  @Test
  void clientRunsAloneOnTheModulePathAndExportsTwoPackages() {
    Path jar = ExampleProject.jarOf("client");
    ModuleDescriptor module =
        ModuleFinder.of(jar).find("io.quorate.client").orElseThrow().descriptor();
    assertThat(module.exports())
        .map(ModuleDescriptor.Exports::source)
        .containsExactlyInAnyOrder("io.quorate.client", "io.quorate.client.http");
    assertThat(module.requires()).map(ModuleDescriptor.Requires::name).contains("jdk.crypto.ec");
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    String source =
        ExampleProject.ROOT
            .resolve("docs/examples/java-client/src/main/java/Example.java")
            .toString();
    ProcessBuilder java =
        new ProcessBuilder(
            Jars.java(),
            "-XX:TieredStopAtLevel=1",
            "-p",
            jar.toString(),
            "--add-modules",
            module.name(),
            source,
            cluster.leader().url());
    assertThat(Command.output(java)).contains("done by holder");
  }
}
