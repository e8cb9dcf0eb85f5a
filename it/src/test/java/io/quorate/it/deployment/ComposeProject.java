package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Image;
import io.quorate.command.process.Launcher;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.PortBlock;
import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The shipped compose file in a copy of the sources that resembles a fresh clone. A secured run
 * adds the override file that secures the cluster. The project is driven by the commands that a
 * user types, and has its own ports, project name and image tag.
 */
final class ComposeProject implements AutoCloseable {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Set<String> NOT_CLONED = Set.of(".git", "target", "node_modules");
  private static final String ENVIRONMENT_FILE = ".env";
  private static final String CREDENTIALS = "credentials";
  private static final String SERVICE_LABEL = "com.docker.compose.service";

  /** The label that the Dockerfile gives each of its stages. */
  private static final String STAGE_LABEL = "io.quorate.stage";

  /** A build that downloads everything needs much of this time. */
  private static final long LIMIT_SECONDS = 1_400;

  /** Variables that a shell may have set for another cluster. */
  private static final List<String> NOT_INHERITED =
      List.of("WRITE_QUORUM", "MIN_DELAY_MS", "MAX_DELAY_MS", "QUORATE_PORTS", "REVISION");

  private final Path directory;
  private final List<String> compose;
  private final Map<String, String> variables = new HashMap<>();

  /** All digits but the last of ten free ports. */
  private final String ports = Integer.toString(PortBlock.next(10) / 10);

  private final Instant startedAt = Instant.now();

  /**
   * Copies the sources.
   *
   * @param compose as found by {@link #command}
   */
  ComposeProject(Path directory, List<String> compose) {
    this.directory = directory;
    this.compose = compose;
    copySources();
  }

  /**
   * The Compose command: the Docker plugin or the standalone program. Empty if neither is
   * installed.
   */
  static Optional<List<String>> command() {
    return Stream.of(List.of("docker", "compose"), List.of("docker-compose"))
        .filter(ComposeProject::isInstalled)
        .findFirst();
  }

  private static boolean isInstalled(List<String> command) {
    List<String> version = new ArrayList<>(command);
    version.add("version");
    return Command.succeeds(new ProcessBuilder(version));
  }

  /** Sets an environment variable for all later commands. */
  void setVariable(String variable, String value) {
    variables.put(variable, value);
  }

  /** The exit status of a command, and its stdout and stderr. */
  record Result(int status, String printed) {}

  private void copySources() {
    Unchecked.run(() -> Files.walkFileTree(ROOT, new SourceCopier(directory)));
  }

  private static final class SourceCopier extends SimpleFileVisitor<Path> {

    private final Path into;

    SourceCopier(Path into) {
      this.into = into;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path from, BasicFileAttributes attributes)
        throws IOException {
      boolean report = ROOT.resolve("out").equals(from.getParent());
      boolean site = from.equals(ROOT.resolve("docs/site")); // it may be building
      if (report || site || NOT_CLONED.contains(from.getFileName().toString())) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      Files.createDirectories(into.resolve(ROOT.relativize(from)));
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path from, BasicFileAttributes attributes) throws IOException {
      if (!from.getFileName().toString().equals(ENVIRONMENT_FILE)) {
        Files.copy(from, into.resolve(ROOT.relativize(from)));
      }
      return FileVisitResult.CONTINUE;
    }
  }

  /** Runs {@code docker compose ARGUMENTS}, which must exit with status 0. Returns its output. */
  String compose(String... arguments) {
    Result result = run(arguments);
    assertThat(result.status())
        .as("%s %s%n%s", String.join(" ", compose), List.of(arguments), result.printed())
        .isZero();
    return result.printed();
  }

  private Result run(String... arguments) {
    List<String> command = new ArrayList<>(compose);
    command.addAll(List.of(arguments));
    Path printed = directory.resolveSibling("compose.log");
    ProcessBuilder builder =
        inClone(command).redirectErrorStream(true).redirectOutput(printed.toFile());
    Process child = null;
    try {
      child = Command.start(builder);
      if (!child.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError(command + " did not exit in time:\n" + Files.readString(printed));
      }
      return new Result(child.exitValue(), Files.readString(printed));
    } catch (IOException cannotRun) {
      throw new UncheckedIOException(cannotRun);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted in " + command, interrupted);
    } finally {
      if (child != null) {
        Launcher.killTree(child);
      }
    }
  }

  /** A shell in the copy of the sources, in which the manual's commands control this project. */
  Terminal terminal() {
    Terminal terminal = new Terminal(inClone(List.of("bash")));
    return terminal.replacing("127.0.0.1:808", "127.0.0.1:" + ports);
  }

  private ProcessBuilder inClone(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("COMPOSE_"));
    NOT_INHERITED.forEach(environment::remove);
    if (Access.isSecured()) {
      environment.put("COMPOSE_FILE", "docker-compose.yml:docker-compose.closed.yml");
    }
    environment.put("COMPOSE_PROJECT_NAME", ContainerEngine.COMPOSE_PROJECT);
    environment.put("DOCKER_HOST", ContainerEngine.host());
    environment.put("QUORATE_TAG", ContainerEngine.COMPOSE_TAG);
    environment.put("QUORATE_PORTS", ports);
    environment.putAll(variables);
    return builder;
  }

  Path directory() {
    return directory;
  }

  /** The image that both roles run from. */
  String nodeImage() {
    return "quorate:" + ContainerEngine.COMPOSE_TAG;
  }

  /** The URL of a node on this machine: 0 for the leader, 1 to 5 for the followers. */
  String url(int lastDigit) {
    return Access.scheme() + "127.0.0.1:" + ports + lastDigit;
  }

  /**
   * A client of this node, with the credentials that the cluster generated for the owner of the
   * checkout.
   */
  NodeClient client(int lastDigit) {
    Path access = directory.resolve("out/access");
    try {
      ClientCredentials owner =
          Access.isSecured()
              ? new ClientCredentials(
                  Files.readString(access.resolve("ca.pem")),
                  Files.readString(access.resolve("token")).strip())
              : ClientCredentials.ANONYMOUS;
      return new NodeClient(url(lastDigit), owner);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  /** The engine's details of each node's container, by the name of its service. */
  Map<String, InspectContainerResponse> containers() {
    Map<String, InspectContainerResponse> containers = new HashMap<>();
    ContainerEngine.client()
        .listContainersCmd()
        .withShowAll(true)
        .withLabelFilter(Map.of(ContainerEngine.COMPOSE_LABEL, ContainerEngine.COMPOSE_PROJECT))
        .exec()
        .forEach(
            container ->
                containers.put(
                    container.getLabels().get(SERVICE_LABEL),
                    ContainerEngine.client().inspectContainerCmd(container.getId()).exec()));
    containers.keySet().removeIf(service -> service.endsWith(CREDENTIALS)); // they have exited
    return containers;
  }

  /**
   * Removes containers, network and images, including the stage images that the legacy builder
   * leaves behind.
   */
  @Override
  public void close() {
    ContainerEngine.removeAll(ContainerEngine.COMPOSE_LABEL, ContainerEngine.COMPOSE_PROJECT);
    ContainerEngine.removeComposeImages();
    ContainerEngine.client()
        .listImagesCmd()
        .withDanglingFilter(true)
        .withLabelFilter(STAGE_LABEL)
        .exec()
        .stream()
        .filter(image -> !image.getLabels().containsKey(ContainerEngine.LABEL))
        .filter(image -> Instant.ofEpochSecond(image.getCreated() + 1).isAfter(startedAt))
        .map(Image::getId)
        .forEach(ContainerEngine::removeImage);
  }
}
