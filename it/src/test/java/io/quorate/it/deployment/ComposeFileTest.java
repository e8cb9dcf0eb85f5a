package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks the parts of the compose files that matter only on engines and systems where no test runs.
 */
final class ComposeFileTest {

  private static String read(String name) throws IOException {
    return Files.readString(Path.of("..", name));
  }

  private static String service(String file, String name) throws IOException {
    return read(file).split("\n  " + name + ":( &\\w+)?\n", 2)[1].split("\n\n", 2)[0];
  }

  /** Podman leaves the health check out of the images that it builds. */
  @Test
  void composeFileRepeatsTheHealthCheckOfTheImage() throws Exception {
    MatchResult check =
        Pattern.compile("HEALTHCHECK ((?:--\\S+ )+)CMD \\[\"(\\S+)\"]")
            .matcher(read("Dockerfile"))
            .results()
            .findFirst()
            .orElseThrow();
    List<String> settings =
        Pattern.compile("--(\\S+)=(\\S+)")
            .matcher(check.group(1))
            .results()
            .map(setting -> setting.group(1).replace('-', '_') + ": " + setting.group(2))
            .toList();
    String node = read("docker-compose.yml").split("x-node: &node\n", 2)[1].split("\n\n", 2)[0];

    assertThat(settings).hasSize(4);
    assertThat(node.lines().map(String::strip))
        .contains("test: [CMD, " + check.group(2) + "]")
        .containsAll(settings);
  }

  /** A tag without a distribution moves to each new Ubuntu, whose tools may differ. */
  @Test
  void baseImagesNameTheirDistribution() throws Exception {
    for (String file :
        List.of("Dockerfile", ".ci/engine", "it/src/test/resources/lab/Dockerfile")) {
      assertThat(read(file).lines())
          .filteredOn(line -> line.contains("eclipse-temurin"))
          .isNotEmpty()
          .allMatch(line -> line.contains("-noble"));
    }
  }

  /** Settings copied into the images are readable there, whatever the file modes of a checkout. */
  @Test
  void prometheusAndGrafanaImagesContainTheirSettings() throws Exception {
    for (String service : List.of("prometheus", "grafana")) {
      String definition = service("docker-compose.yml", service);
      assertThat(definition).contains("build: docker/" + service).doesNotContain("- ./", "[\"./");
    }
  }

  @Test
  void grafanaAcceptsNoPassword() throws Exception {
    assertThat(service("docker-compose.yml", "grafana"))
        .contains("GF_AUTH_BASIC_ENABLED: \"false\"", "GF_AUTH_DISABLE_LOGIN_FORM: \"true\"");
  }

  /**
   * Without the labels, containers on Fedora and Red Hat cannot read the files, whatever their
   * modes.
   */
  @Test
  void hostFilesAreMountedWithSelinuxLabels() throws Exception {
    for (String file : List.of("docker-compose.yml", "docker-compose.closed.yml")) {
      List<String> mounts =
          read(file).lines().map(String::strip).filter(line -> line.startsWith("- ./")).toList();
      assertThat(mounts).isNotEmpty().allSatisfy(mount -> assertThat(mount).endsWith("z"));
    }
  }

  /** A node that a list lacks may be the leader. The secured file runs only in the last tier. */
  @Test
  void backupKnowsEveryNodeInBothFiles() throws Exception {
    List<String> nodes =
        Pattern.compile("(?s)hostname: (\\S+).*? PORT: (\\d+)")
            .matcher(read("docker-compose.yml"))
            .results()
            .map(node -> node.group(1) + ":" + node.group(2))
            .toList();

    assertThat(nodes).hasSize(6);
    for (String node : nodes) {
      assertThat(service("docker-compose.yml", "backup")).contains("http://" + node);
      assertThat(service("docker-compose.closed.yml", "backup")).contains("https://" + node);
    }
  }

  /** Docker logs a container's output even while a client is attached. */
  @Test
  void commandsThatPrintValuesOrTokensRunWithoutLogging() throws Exception {
    String off = "logging: {driver: none}";
    assertThat(service("docker-compose.yml", "tool")).contains(off);
    assertThat(read("docker-compose.closed.yml").split("x-credentials:|\nservices:", 3)[1])
        .contains(off);
    assertThat(read("docker/restore")).contains("run_bash tool -c");
    for (String file :
        List.of("docs/operate/backups.md", "docker-compose.yml", "docker-compose.closed.yml")) {
      assertThat(read(file).lines())
          .filteredOn(line -> line.contains(" run --rm "))
          .isNotEmpty()
          .allMatch(line -> line.matches(".* run --rm .*\\b(tool|credentials|loadgen)\\b.*"));
    }
  }

  /** The default separator is a semicolon on Windows. */
  @Test
  void listOfFilesNamesItsSeparator() throws Exception {
    for (String file : List.of("docs/operate/access.md", "docker-compose.closed.yml")) {
      assertThat(read(file)).contains("COMPOSE_PATH_SEPARATOR=:\\nCOMPOSE_FILE=");
    }
  }

  /** The image takes any argument for a new client's token. */
  @Test
  void tokenOfTheBackupIsRequestedWithoutAnArgument() throws Exception {
    assertThat(service("docker-compose.closed.yml", "backup-credentials"))
        .contains("FOR_BACKUP: \"true\"")
        .doesNotContain("command:");
    assertThat(read("docker/credentials")).contains("\"${FOR_BACKUP:-}\" = true");
  }

  /** Docker takes a hyphen anywhere between the braces for the start of a default. */
  @Test
  void stackPublishesNoPortUntilTheOperatorNamesIt() throws Exception {
    assertThat(read("docker-stack.yml").lines())
        .filteredOn(line -> line.contains("published:"))
        .singleElement()
        .asString()
        .matches(" *published: \"\\$\\{OPEN_PORT:\\?[^-}]+}\"");
  }

  /** An engine's default of 10 s is less than a node may need. */
  @Test
  void nodesGetTimeToStop() throws Exception {
    assertThat(read("docker-compose.yml")).contains("stop_grace_period: 30s");
    assertThat(read("docker-stack.yml")).contains("stop_grace_period: 30s");
  }
}
