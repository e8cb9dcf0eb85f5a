package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.command.InspectContainerResponse;
import io.quorate.it.cli.Installation;
import io.quorate.it.manual.ImportRunbook;
import io.quorate.it.manual.Runs;
import io.quorate.it.manual.ShellBlock;
import io.quorate.it.manual.Terminal;
import io.quorate.it.manual.UndoRunbook;
import io.quorate.it.manual.Workstation;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.container.EngineCondition;
import io.quorate.it.support.container.Hardening;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.opentest4j.TestAbortedException;

/** The shipped docker-compose.yml, brought up once, from the complete Dockerfile. */
@Tag("containers")
@ExtendWith(EngineCondition.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 25, unit = TimeUnit.MINUTES)
@Order(1) // the longest test starts first
final class ComposeIT {

  private static final String README = "README.md";
  private static final String INSTALL = "docs/start/install.md";
  private static final String DEPLOY = "docs/operate/deploy.md";
  private static final String BACKUPS = "docs/operate/backups.md";
  private static final String UPGRADE = "docs/operate/upgrade.md";
  private static final String ACCESS = "docs/operate/access.md";

  private static final int FOLLOWERS = 5;
  private static final int WRITES = 200;

  /** Six nodes start at once, and the engine checks the health of each only every ten seconds. */
  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  /** A user other than the engine's, who owns the files if this test may change their owner. */
  private static final int OTHER_USER = 12345;

  private @Nullable ComposeProject project;

  @BeforeAll
  @Timeout(value = 25, unit = TimeUnit.MINUTES)
  void up(@TempDir(factory = InTarget.class) Path scratch) throws IOException {
    Optional<List<String>> compose = ComposeProject.command();
    if (compose.isEmpty() && !EngineCondition.isRequired()) {
      throw new TestAbortedException("neither docker compose nor docker-compose is there");
    }
    Path clone = Files.createDirectory(scratch.resolve("clone"));
    project = new ComposeProject(clone, compose.orElseThrow());
    changeOwner(clone);
    removeAccessOfOthers(clone.resolve("docker"));
    removeAccessOfOthers(clone.resolve("docker-compose.yml"));
    // Unlike the image's scripts, this one runs on the host.
    assertThat(clone.resolve("docker/restore").toFile().setExecutable(true)).isTrue();
    project().setVariable("WRITE_QUORUM", "4");
    project().setVariable("REVISION", "of-this-test");
    project().compose("up", "--build", "--detach");
    awaitSixHealthyNodes();
  }

  /** Creates the directory where every engine can mount it. */
  static final class InTarget implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "compose-");
    }
  }

  private void awaitSixHealthyNodes() {
    Eventually.asserted(
        START_LIMIT,
        () -> {
          assertThat(project().containers()).hasSize(1 + FOLLOWERS);
          project()
              .containers()
              .forEach(
                  (service, container) ->
                      assertThat(container.getState().getHealth().getStatus())
                          .as(service)
                          .isEqualTo("healthy"));
        });
    Eventually.asserted(() -> assertThat(leader().readiness().status()).isEqualTo(200));
  }

  private static void changeOwner(Path clone) throws IOException {
    if (!Integer.valueOf(0).equals(Files.getAttribute(clone, "unix:uid"))) {
      return;
    }
    try (Stream<Path> files = Files.walk(clone)) {
      for (Path file : files.toList()) {
        Files.setAttribute(file, "unix:uid", OTHER_USER);
        Files.setAttribute(file, "unix:gid", OTHER_USER);
      }
    }
  }

  /** Sets modes as {@code umask 077} does, and makes no file executable. */
  private static void removeAccessOfOthers(Path copied) throws IOException {
    try (Stream<Path> files = Files.walk(copied)) {
      for (Path file : files.toList()) {
        String mode = Files.isDirectory(file) ? "rwx------" : "rw-------";
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      }
    }
  }

  @AfterAll
  void down() {
    if (project != null) {
      project.close();
    }
  }

  private ComposeProject project() {
    return Objects.requireNonNull(project);
  }

  /** The node on the first port, which accepts all requests, although another may lead by now. */
  private NodeClient leader() {
    return node(0);
  }

  private NodeClient node(int number) {
    return project().client(number);
  }

  /** The number of the node that leads. */
  private int leaderNumber() {
    return IntStream.rangeClosed(0, FOLLOWERS)
        .filter(number -> node(number).status().path("role").asText().equals("leader"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Order(1)
  void nodesUseTheSettingsOfTheComposeFileAndTheEnvironment() {
    JsonNode status = leader().status();

    assertThat(status.path("write_quorum").asInt()).isEqualTo(4);
    assertThat(status.path("min_delay_ms").asDouble()).isEqualTo(0.1);
    assertThat(status.path("max_delay_ms").asDouble()).isEqualTo(1.0);
    assertThat(node(leaderNumber()).status().path("followers")).hasSize(FOLLOWERS);
    for (int number = 0; number <= FOLLOWERS; number++) {
      assertThat(node(number).status().path("transport").asText()).isEqualTo("epoll");
    }
    assertThat(leader().put("key", "value", "").acknowledged()).isGreaterThanOrEqualTo(4);
  }

  @Test
  @Order(2)
  void followersForwardAndNameALeaderThatTheHostCanReach() {
    int leaderNumber = leaderNumber();
    int followerNumber = leaderNumber == 1 ? 2 : 1;

    NodeClient follower = node(followerNumber);

    assertThat(follower.put("key", "value", "").status()).isEqualTo(200);
    assertThat(follower.status().path("leader_url").asText())
        .isEqualTo(project().url(leaderNumber));
  }

  @Test
  @Order(2)
  @Tag("soak")
  void securedClusterAcceptsOnlyKnownClients() {
    assumeTrue(Access.isSecured(), "this run is unauthenticated");
    NodeClient owner = project().client(1);
    ClientCredentials unknown = new ClientCredentials(owner.credentials().trustedCas(), "");
    assertThat(new NodeClient(project().url(1), unknown).request("/v1/status").status())
        .isEqualTo(401);
    String created = project().compose("run", "--rm", "credentials", "token", "reader", "read");
    String token =
        created.lines().filter(line -> line.startsWith("quorate_")).findFirst().orElseThrow();
    NodeClient reader =
        new NodeClient(project().url(1), new ClientCredentials(unknown.trustedCas(), token));
    Eventually.asserted(
        () -> assertThat(reader.read("key", "consistency=local").status()).isEqualTo(200));
    assertThat(reader.put("key", "value", "").status()).isEqualTo(403);
  }

  @Test
  @Order(3)
  void nodesShareOneImageAndRunWithMinimalPrivileges() {
    project()
        .containers()
        .forEach(
            (service, container) -> {
              assertThat(container.getConfig().getImage()).isEqualTo(project().nodeImage());
              assertThat(container.getConfig().getUser()).isNotIn("", "root", "0");
              Hardening.assertApplied(service, container);
            });
  }

  @Test
  @Order(4)
  void sweepInAContainerWritesAReportOwnedByTheOwnerOfTheCheckout() throws IOException {
    project().compose("build", "loadgen");
    String printed =
        project()
            .compose(
                "run", "--rm", "loadgen", "--writes=" + WRITES, "--warmup-limit=1s", "--baseline");

    assertThat(printed).contains("proof: converged");
    assertThat(printed).doesNotContain("WARNING", "INFO");
    Path out = project().directory().resolve("out");
    List<Path> reports;
    try (Stream<Path> files = Files.list(out)) {
      reports = files.filter(created -> Files.exists(created.resolve("sweep.json"))).toList();
    }
    assertThat(reports).hasSize(1);
    JsonNode sweep = new ObjectMapper().readTree(reports.get(0).resolve("sweep.json").toFile());
    assertThat(sweep.path("proof").path("converged").toString()).isEqualTo("true");
    assertThat(sweep.path("results")).as("light, loaded, baseline").hasSize(3 * FOLLOWERS);
    for (JsonNode result : sweep.path("results")) {
      assertThat(result.path("count").asInt()).as("%s", result).isEqualTo(WRITES);
      assertThat(result.path("errors").asInt()).as("%s", result).isZero();
    }
    assertThat(Files.readString(reports.get(0).resolve("report.html"))).contains("</html>");
    assertThat(reports.get(0).resolve("cost.png")).isNotEmptyFile();
    assertThat(leader().status().path("max_delay_ms").asDouble()).isEqualTo(1.0);
    Object owner = Files.getAttribute(project().directory(), "unix:uid");
    try (Stream<Path> files = Files.walk(out)) {
      for (Path file : files.toList()) {
        assertThat(Files.getAttribute(file, "unix:uid")).as("owner of %s", file).isEqualTo(owner);
        assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OWNER_WRITE);
      }
    }
  }

  @Test
  @Order(5)
  void imageHasDescriptiveLabels() throws IOException {
    Map<String, String> labels =
        ContainerEngine.client()
            .inspectImageCmd(project().nodeImage())
            .exec()
            .getConfig()
            .getLabels();

    assertThat(labels)
        .containsEntry("org.opencontainers.image.title", "Quorate")
        .containsEntry("org.opencontainers.image.revision", "of-this-test")
        .containsEntry("org.opencontainers.image.version", versionInPom())
        .containsKey("org.opencontainers.image.description");
  }

  private String versionInPom() throws IOException {
    String pom = Files.readString(project().directory().resolve("pom.xml"));
    Matcher version =
        Pattern.compile("<artifactId>quorate</artifactId>\\s*<version>(.+)</version>").matcher(pom);
    assertThat(version.find()).isTrue();
    return version.group(1);
  }

  /** The later tests start with a leader other than the initial one. */
  @Test
  @Order(6)
  void firstPortAcceptsAllRequestsWhicheverNodeLeads() {
    int next = leaderNumber() == 2 ? 3 : 2;

    Response moved = leader().switchover("follower-" + next + ":808" + next, "");

    assertThat(moved.status()).as("%s", moved).isEqualTo(200);
    assertThat(leaderNumber()).isEqualTo(next);
    assertThat(leader().put("key", "value", "w=4").status()).isEqualTo(200);
  }

  @Test
  @Order(7)
  void everyNodeStopsWithStatusZero() {
    project().compose("stop");

    project()
        .containers()
        .forEach(
            (service, container) ->
                assertThat(container.getState().getExitCodeLong()).as(service).isZero());
  }

  @Test
  @Order(5)
  @Runs(page = INSTALL, blocks = "docker run")
  void imageRunsASingleNode() {
    assumeFalse(Access.isSecured(), "the manual's node is unauthenticated");
    int port = PortBlock.next(10);
    String name = ContainerEngine.COMPOSE_PROJECT + "-one-node";
    try (Terminal terminal = project().terminal()) {
      terminal
          .replacing("127.0.0.1:808", "127.0.0.1:" + port / 10)
          .replacing("one-node", name)
          .replacing("quorate:latest", project().nodeImage());
      try {
        terminal.run(ShellBlock.of(INSTALL, "docker run"));
        NodeClient node = new NodeClient("http://127.0.0.1:" + port);
        Eventually.asserted(() -> assertThat(node.put("key", "value", "").status()).isEqualTo(200));
      } finally {
        terminal.enter("docker rm --force --volumes one-node");
      }
    }
  }

  /** The nodes are stopped, so the block's write has to wait for them. */
  @Test
  @Order(8)
  @Runs(page = README, blocks = "docker compose up")
  void firstBlockOfTheReadmeWaitsForTheCluster() {
    assumeFalse(Access.isSecured(), "the README's cluster is unauthenticated");
    try (Terminal terminal = project().terminal()) {
      terminal.run(ShellBlock.of(README, "docker compose up"));
    }
    assertThat(value("greeting")).contains("hello");
  }

  @Test
  @Order(9)
  void clusterKeepsItsDataWhenAllNodesAreStoppedOrKilled() {
    project().compose("up", "--detach");
    awaitSixHealthyNodes();
    assertThat(value("key")).contains("value");
    assertThat(leader().put("kept", "kept", "w=3").status()).isEqualTo(200);
    project().compose("kill");
    project().compose("up", "--detach");
    awaitSixHealthyNodes();

    assertThat(value("key")).contains("value");
    assertThat(value("kept")).contains("kept");
    assertThat(leader().convergence("20s").path("converged").toString()).isEqualTo("true");
  }

  private Optional<String> value(String key) {
    return leader().value(key, "consistency=confirmed");
  }

  @Test
  @Order(10)
  void recreatedClusterKeepsItsDataAndAppliesANewQuorum() {
    project().compose("down");
    project().setVariable("WRITE_QUORUM", "2");
    project().compose("up", "--detach");
    awaitSixHealthyNodes();

    Eventually.asserted(
        () -> assertThat(leader().status().path("write_quorum").asInt()).isEqualTo(2));
    assertThat(value("kept")).contains("kept");
    assertThat(leader().put("key", "goes on", "").status()).isEqualTo(200);
  }

  @Test
  @Order(11)
  @Tag("soak")
  void followerWithAnEmptiedVolumeCatchesUp() {
    assertThat(leader().put("key", "before the wipe", "").status()).isEqualTo(200);
    String incarnation = incarnation(3);
    project().compose("stop", "follower-3");
    emptyVolume("follower-3");
    project().compose("up", "--detach");
    awaitSixHealthyNodes();

    Eventually.asserted(
        () -> assertThat(node(3).value("key", "consistency=local")).contains("before the wipe"));
    assertThat(incarnation(3)).isNotEqualTo(incarnation);
    assertThat(leader().convergence("20s").path("converged").toString()).isEqualTo("true");
  }

  private void emptyVolume(String node) {
    String empty =
        "run --rm --no-deps --entrypoint find " + node + " /var/lib/quorate -mindepth 1 -delete";
    project().compose(empty.split(" "));
  }

  private String incarnation(int number) {
    return node(number).status().path("incarnation").asText();
  }

  @Test
  @Order(11)
  @Tag("soak")
  void pagesOnUndoAndImportWorkOnSixNodes(@TempDir Path home) throws IOException {
    assumeFalse(Access.isSecured(), "the pages' commands have no credentials");
    try (Workstation workstation = new Workstation(home)) {
      new UndoRunbook(workstation, leader()).follow();
      new ImportRunbook(workstation, leader()).importFromOtherFormats();
    }
  }

  /** Runs late, because the earlier tests expect only the nodes' containers. */
  @Test
  @Order(12)
  void continuousBackupBringsBackADeletedKey() {
    project().compose("up", "--detach", "backup");
    InspectContainerResponse backup = Objects.requireNonNull(project().containers().get("backup"));
    // The engine would run the health check only after a minute.
    String[] healthCheck =
        Stream.concat(
                Stream.of("exec", "-T", "backup"),
                Objects.requireNonNull(backup.getConfig().getHealthcheck()).getTest().stream()
                    .skip(1))
            .toArray(String[]::new);
    Eventually.asserted(START_LIMIT, () -> project().compose(healthCheck));
    String revision = leader().put("undo/key", "precious", "").revision();
    assertThat(leader().delete("undo/key", "").status()).isEqualTo(200);

    project()
        .compose(("run --rm tool revert undo/ --from backups --yes --at " + revision).split(" "));

    assertThat(value("undo/key")).contains("precious");
  }

  @Test
  @Order(13)
  @Tag("soak")
  @Runs(page = DEPLOY, blocks = "docker compose up")
  @Runs(page = INSTALL, blocks = "docker compose up")
  @Runs(
      page = BACKUPS,
      blocks = {"--profile backup", "--entrypoint tar"})
  void blocksOfTheManualRunOnTheRunningCluster(@TempDir Path home) throws IOException {
    try (Terminal terminal = project().terminal()) {
      terminal.run(ShellBlock.of(DEPLOY, "docker compose up"));
      assertThat(terminal.run(ShellBlock.of(INSTALL, "docker compose up"))).contains("of 6 nodes");
      terminal.replacing("--at 10m", "--at " + leader().put("config/name", "shop", "").revision());
      assertThat(leader().delete("config/name", "").status()).isEqualTo(200);
      assertThat(terminal.run(ShellBlock.of(BACKUPS, "--profile backup")))
          .contains("create\tconfig/name");

      terminal.type("PATH='" + new Installation(home).home() + "/bin':$PATH");
      ShellBlock copy = ShellBlock.of(BACKUPS, "--entrypoint tar");
      terminal.run(copy);
      assertThat(terminal.attempt(copy).status()).as("over the first copy").isNotZero();
    }
  }

  @Test
  @Order(14)
  @Tag("soak")
  @Runs(
      page = BACKUPS,
      blocks = {"docker/restore --at", ".replaced-1", "--discard"})
  void clusterIsRestoredToAMomentAndBack() {
    String moment = leader().put("key", "at the moment", "").revision();
    assertThat(leader().put("key", "later", "w=all").status()).isEqualTo(200);
    try (Terminal terminal = project().terminal()) {
      ShellBlock toMoment = ShellBlock.of(BACKUPS, "docker/restore --at");
      assertThat(terminal.attempt(toMoment).printed()).contains("nothing was changed");
      assertThat(value("key")).contains("later");

      terminal.replacing("--at 10m", "--at " + moment).run(toMoment);
      awaitValue("key", "at the moment");

      terminal.run(ShellBlock.of(BACKUPS, ".replaced-1"));
      awaitValue("key", "later");
      terminal.run(ShellBlock.of(BACKUPS, "--discard"));
      assertThat(terminal.type("docker compose exec -T leader ls -A /var/lib/quorate"))
          .doesNotContain(".re");
    }
  }

  private void awaitValue(String key, String expected) {
    Eventually.asserted(START_LIMIT, () -> assertThat(value(key)).contains(expected));
  }

  /** Runs last, because the clients of the other tests have no credentials. */
  @Test
  @Order(15)
  @Tag("soak")
  @Runs(
      page = ACCESS,
      blocks = {"COMPOSE_FILE", "credentials token"})
  @Runs(page = UPGRADE, blocks = "docker compose build")
  @Runs(page = BACKUPS, blocks = "docker/restore backup")
  void securedClusterStaysSecuredUntilItIsOpenedOnPurpose() {
    assumeFalse(Access.isSecured(), "this run's cluster is secured from its start");
    assertThat(leader().put("key", "secret", "w=all").status()).isEqualTo(200);
    leader().snapshot(project().directory().resolve("backup"));
    project().compose("rm", "--stop", "--force", "backup");
    try (Terminal terminal = project().terminal()) {
      terminal.run(ShellBlock.of(ACCESS, "COMPOSE_FILE"));
      terminal.run(ShellBlock.of(ACCESS, "credentials token"));
      String clients = "docker compose exec -T leader cat /access/clients";
      assertThat(terminal.type(clients)).contains("shop").doesNotContain("compose-backup");

      terminal.runFailingEachStep(
          ShellBlock.of(UPGRADE, "docker compose build"),
          List.of("docker"),
          failed -> assertSecured(terminal, 1));
      assertSecured(terminal, 1);
      terminal.run(ShellBlock.of(BACKUPS, "docker/restore backup"));
      assertSecured(terminal, 0);

      terminal.type("docker compose --profile backup up --detach");
      assertThat(terminal.type(clients)).contains("compose-backup");
      String isCurrent =
          "docker compose exec -T backup quorate verify backups --quick --max-age 5s";
      Eventually.asserted(START_LIMIT, () -> terminal.type(isCurrent));
      terminal.type("docker compose rm --stop --force backup");

      terminal.type("rm .env && docker compose up --detach");
      for (String node : List.of("leader", "follower-1")) {
        Eventually.asserted(
            START_LIMIT,
            () ->
                assertThat(terminal.type("docker compose logs " + node))
                    .contains("has the data of a secured cluster")
                    .doesNotContain("WARN"));
      }
      assertThat(terminal.enter("curl -sf http://127.0.0.1:8080/v1/kv/key").status()).isNotZero();

      terminal.type("UNSECURED_START=allow docker compose up -d");
      awaitValue("key", "secret");
    }
  }

  private static void assertSecured(Terminal terminal, int node) {
    String read = "curl -s --cacert out/access/ca.pem https://127.0.0.1:808" + node + "/v1/kv/key";
    String token = " --location-trusted -H \"Authorization: Bearer $(cat out/access/token)\"";
    Eventually.asserted(
        START_LIMIT, () -> assertThat(terminal.type(read + token)).isEqualTo("secret"));
    assertThat(terminal.type(read)).contains("there is no token");
  }
}
