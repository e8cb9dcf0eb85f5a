package io.quorate.checker.grade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.checker.compose.ComposeProgram;
import io.quorate.checker.compose.ComposeProject;
import io.quorate.checker.compose.SourceCheck;
import io.quorate.checker.compose.TargetDraft;
import io.quorate.checker.external.CommandTemplate;
import io.quorate.checker.external.Corrections;
import io.quorate.checker.external.RouteFinder;
import io.quorate.checker.external.TargetFile;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.cluster.ScratchDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One student's store in containers. Closing saves their logs, and removes all that was created.
 */
public final class Deployment implements AutoCloseable {
  public static final String LOG = "store.log";

  private static final String FILE = "compose.json";

  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration EXIT_CHECK = Duration.ofSeconds(8);

  private final IsolatedFile isolated;
  private final ObjectNode merged;

  /** The Compose files, as paths from the student's folder. */
  private final List<String> sources;

  private final Path results;
  private final Path mounts;
  private final Consumer<String> warn;
  private final Corrections own;
  private final ComposeProgram compose;
  private final TargetDraft draft;
  private boolean started;

  /** Checks the store's Compose file. Starts nothing yet. */
  public Deployment(
      Submission store, ComposeProgram program, boolean trusted, Consumer<String> warn)
      throws CommandException, IOException {
    this.warn = warn;
    results = store.results();
    own = new Corrections(store.ownTarget());
    Path directory = store.composeDirectory();
    Map<String, String> variables = DockerVariables.forReading(program.environment(), directory);
    Privileges privileges = new Privileges(store.folder());
    // Compose cannot derive a project's name from a folder without Latin letters or digits.
    ComposeProgram named = program.with("-p", store.project());
    var project =
        ComposeProject.read(
            store.composeSource().orElse(directory),
            named,
            variables,
            trusted ? SourceCheck.NONE : privileges);
    merged = project.merged();
    sources =
        project.files.stream().map(each -> store.folder().relativize(each).toString()).toList();
    Path file = results.resolve(FILE);
    Path override = results.resolve(TargetDraft.OVERRIDE);
    compose = named.with("-f", file.toString(), "-f", override.toString());
    draft = TargetDraft.ofCopy(project, compose.words(), own);
    project.checkFilesOf(RunningPart.retain(merged, draft.services()));
    if (!trusted) {
      privileges.check(merged);
    }
    mounts = Files.createTempDirectory(results.getParent(), ".mounts-");
    isolated = new IsolatedFile(store.folder(), mounts);
  }

  /** Writes an isolated copy of the Compose file into the results, and builds its nodes. */
  public void build(StopSignal stop) throws CommandException, IOException {
    isolated.rewrite(merged, stop);
    PrivateProxies proxies = PrivateProxies.read(compose.environment());
    proxies.withholdFrom(merged);
    if (!proxies.protocols().isEmpty()) {
      warn.accept(
          "a proxy in Docker's config.json may have a password, so the store does not get it; if the build needs a proxy, name one without credentials");
    }
    SavedFile.write(results.resolve(FILE), Json.pretty(merged));
    SavedFile.write(results.resolve(TargetDraft.OVERRIDE), draft.overrideText());
    String[] nodes = draft.services().toArray(String[]::new);
    if (stop.isRequested()) {
      throw CommandException.failed(StopSignal.STOPPED);
    }
    ComposeProgram.Result built = compose.with("build", "--force-rm").with(nodes).run(stop);
    if (!log(built)) {
      throw CommandException.failed(whyNotBuilt(built.output()));
    }
  }

  private static String whyNotBuilt(String output) {
    if (output.contains("option requires BuildKit")) {
      return "this machine's Docker builds without BuildKit, which the Dockerfile needs; install Compose 2 and Buildx. That is no fault of the store";
    }
    // Before 1.27, Compose takes the override file, which has no version, for one of version 1.
    if (output.contains("Version mismatch: file")) {
      return "this machine's Docker Compose is too old; install Compose 2. That is no fault of the store";
    }
    return "the store does not build; correct the error in the log";
  }

  /** Starts the nodes, waits until they respond, and derives their target file. */
  public TargetFile start(HttpClient client, StopSignal stop) throws CommandException, IOException {
    long startNanos = System.nanoTime();
    RouteFinder finder = new RouteFinder(client, stop, own);
    up(finder, stop);
    Duration startup = Duration.ofNanos(System.nanoTime() - startNanos);
    boolean hasRoutes = draft.complete(finder);
    Path target = results.resolve(TargetDraft.TARGET);
    SavedFile.write(results.resolve(TargetDraft.OVERRIDE), draft.overrideText());
    SavedFile.write(target, draft.targetText());
    if (!hasRoutes && !(own.has("write") && own.has("read"))) {
      throw CommandException.failed(
          "found no routes that write a key and read it back; look for an error in the log, or name them in "
              + Corrections.PLACE
              + "\nFor example:\nwrite = "
              + TargetFile.WRITE_EXAMPLE
              + "\nread = "
              + TargetFile.READ_EXAMPLE);
    }
    List<NodeUrl> followers = draft.urls().stream().skip(1).filter(finder::responds).toList();
    TargetFile file =
        TargetFile.ownedBy(
            new TargetFile.Owner(
                startup, compose.environment(), followers, comments(), draft.leaderCommand()),
            target);
    if (!file.restarts()) {
      up(finder, stop); // applies a raised delay
    }
    return file;
  }

  /** For the report: what was found or guessed so far, and how to correct it. */
  public List<String> comments() {
    List<String> comments = new ArrayList<>();
    comments.add("The store is the one in " + String.join(" and ", sources) + ".");
    comments.addAll(draft.comments());
    comments.add(ContainerLimits.NOTE);
    comments.add(
        "The target file is "
            + Corrections.PLACE
            + ". To correct a setting, create that file with the right line, and grade again. To repeat an unchanged store, delete its results.");
    return comments;
  }

  private void up(RouteFinder finder, StopSignal stop) throws CommandException {
    started = true;
    if (!log(new ComposeProgram(draft.up(), compose.environment()).run(stop))) {
      throw CommandException.failed("the store does not start; correct the error in the log");
    }
    awaitNodes(finder, stop.orAfter(own.startup()));
  }

  /** Followers that never respond only reduce the checks. */
  private void awaitNodes(RouteFinder finder, StopSignal limit) throws CommandException {
    // A node may exit once, and be restarted, because it has started before its peers.
    List<String> downBefore = List.of();
    StopSignal check = limit.orAfter(EXIT_CHECK);
    while (!draft.urls().stream().allMatch(finder::responds) && !limit.await(POLL)) {
      if (check.isRequested()) {
        String running =
            compose.with("ps", "--services", "--filter", "status=running").run().output();
        List<String> down = new ArrayList<>(draft.services());
        down.removeAll(running.lines().toList());
        if (!Collections.disjoint(down, downBefore)) {
          throw CommandException.failed(
              "the store does not start: "
                  + String.join(", ", down)
                  + " exited; correct the error in the log");
        }
        downBefore = down;
        check = limit.orAfter(EXIT_CHECK);
      }
    }
    if (!finder.responds(draft.urls().get(0))) {
      throw CommandException.failed(
          "the leader does not respond; let it serve HTTP on 0.0.0.0, at the port in the Compose file\nFor another port or a slow start, put a line such as leader = http://"
              + draft.services().get(0)
              + ":5000 or startup = 5m into "
              + Corrections.PLACE);
    }
  }

  /** Saves what the containers have printed, which the next change of the quorum discards. */
  public void saveLogs() {
    log(compose.with("logs", "--no-color", "--timestamps", "--tail=1000").run());
  }

  private boolean log(ComposeProgram.Result result) {
    String plain = result.output().replaceAll("\\e\\[[\\d;]*[A-Za-z]", "");
    try {
      Files.writeString(
          results.resolve(LOG),
          plain.strip() + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return result.succeeded();
  }

  @Override
  public void close() {
    try {
      saveLogs();
    } finally {
      remove();
    }
  }

  private void remove() {
    if (started && isolated.hasCopies()) {
      // What a container has written as root, only root could delete.
      compose
          .with("run", "--rm", "--no-deps", "-T", "--user=0", "--entrypoint=chmod")
          .with("--volume=" + mounts + ":/mounts", draft.services().get(0))
          .with("-R", "a+rwX", "/mounts")
          .run();
    }
    ComposeProgram down =
        compose.with("down", "--timeout=0", "--volumes", "--rmi=local", "--remove-orphans");
    // Ctrl-C also ends a command that is running, hence the second attempt.
    if (IntStream.range(0, 2).noneMatch(attempt -> down.run().succeeded())) {
      warn.accept("containers may be left; run " + CommandTemplate.forShell(down.words()));
    }
    try {
      ScratchDirectory.delete(mounts);
    } catch (CommandException foreignFiles) {
      warn.accept(
          "a container has left files of another user in " + mounts + "; delete them as root");
    }
  }
}
