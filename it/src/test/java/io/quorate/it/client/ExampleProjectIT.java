package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tutorial's Maven project passes its test and runs with the client's and the test kit's jars
 * and poms, laid out as by {@code install}.
 */
final class ExampleProjectIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final String TEST = "src/test/java/VisitsTest.java";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(300)
  void exampleRunsAsASeparateProject(@TempDir Path directory) throws IOException {
    Path repository = directory.resolve("repository");
    install(repository, "quorate", ROOT.resolve("pom.xml"), ".pom");
    for (String module : List.of("client", "testkit")) {
      install(repository, module, ROOT.resolve(module + "/pom.xml"), ".pom");
      install(repository, module, jarOf(module), ".jar");
    }
    Path project = directory.resolve("project");
    for (String file : List.of("pom.xml", "src/main/java/Example.java", TEST)) {
      Files.createDirectories(project.resolve(file).getParent());
      Files.copy(ROOT.resolve("docs/examples/java-client").resolve(file), project.resolve(file));
    }
    Cluster cluster = nodes.processes(ClusterPlan.of(2));

    // The second repository is only read, so nothing is installed in the user's.
    ProcessBuilder maven =
        new ProcessBuilder(
                "sh",
                ROOT.resolve("mvnw").toString(),
                "-B",
                "-q",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("quorate.repository"),
                "test",
                "exec:java",
                "-Dexec.args=" + cluster.follower(1).url())
            .directory(project.toFile())
            .redirectErrorStream(true);
    // The test kit must not read this.
    maven.environment().put("MAX_WATCHES", "invalid");
    assertThat(Command.output(maven))
        .containsSubsequence(
            "hello", "visits: 1", "done by holder", "cached: [greeting, report, visits]");
    assertThat(Files.readString(project.resolve("target/surefire-reports/VisitsTest.txt")))
        .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    assertThat(Files.readString(ROOT.resolve("docs/testkit.md")))
        .contains(Files.readString(project.resolve(TEST)));
  }

  @Test
  void testKitAddsNoLibraryOrServiceToAnApplication() throws IOException {
    try (ZipFile jar = new ZipFile(jarOf("testkit").toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .filteredOn(name -> !name.endsWith("/") && !name.startsWith("io/quorate/"))
          .allMatch(name -> name.matches("META-INF/.*(MANIFEST|LICENSE|NOTICE).*"));
    }
  }

  private static Path jarOf(String module) {
    return ROOT.resolve(module + "/target/" + module + "-" + Jars.VERSION + ".jar");
  }

  private static void install(Path repository, String artifact, Path file, String extension)
      throws IOException {
    Path folder =
        Files.createDirectories(repository.resolve("io/quorate/" + artifact + "/" + Jars.VERSION));
    Files.copy(file, folder.resolve(artifact + "-" + Jars.VERSION + extension));
  }
}
