package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import io.quorate.loadgen.grader.compose.ComposeProject;
import io.quorate.loadgen.grader.compose.SourceCheck;
import io.quorate.loadgen.grader.compose.TargetDraft;
import io.quorate.loadgen.grader.external.CommandTemplate;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.RouteFinder;
import io.quorate.loadgen.grader.external.TargetFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One student's store in containers. Closing saves their logs, and removes all that was created.
 */
public final class Deployment implements AutoCloseable {
  public static final String LOG = "store.log";

  private static final String FILE = "compose.json";

  private static final String NOT_STARTED = "the store does not start";

  /** The status after SIGKILL, as Compose 1 and 2 print it. */
  private static final Pattern KILLED = Pattern.compile("Exit(ed)? \\(?137\\b");

  /** Has the service, from the name of its container. */
  private static final Pattern FAILED_DEPENDENCY =
      Pattern.compile("dependency failed to start: container quorate-\\w+-(\\S+)-\\d+ ");

  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration EXIT_CHECK = Duration.ofSeconds(8);

  private final IsolatedFile isolated;
  private final ObjectNode merged;

  /** The Compose files, as paths from the student's folder. */
  private final List<String> sources;

  /** The missing files that were replaced, each as a clause. */
  private final List<String> standIns;

  private final String projectName;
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
    projectName = store.project();
    results = store.results();
    own = new Corrections(store.ownTarget());
    Path directory = store.composeDirectory();
    Map<String, String> variables = DockerVariables.forReading(program.environment(), directory);
    Privileges privileges = new Privileges(store.folder());
    // Compose cannot derive a project's name from a folder without Latin letters or digits.
    ComposeProgram named = program.with("-p", projectName);
    var project =
        ComposeProject.readWithStandIns(
            store.composeSource().orElse(directory),
            named,
            variables,
            trusted ? SourceCheck.NONE : privileges);
    merged = project.merged();
    standIns = project.standIns();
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

  /** Writes an isolated copy of the Compose file into the results, and builds its images. */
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
    if (stop.isRequested()) {
      throw CommandException.failed(StopSignal.STOPPED);
    }
    var docker = new ComposeProgram(List.of("docker"), compose.environment());
    LimitedBuild.Failure failure =
        new LimitedBuild(
                compose, docker, projectName, LimitedBuild.MEMORY_MEBIBYTES, this::log, stop)
            .run(merged.path("services"));
    if (failure != null) {
      throw CommandException.failed(reason(failure.problem(), failure.cause()));
    }
  }

  /** One line for the class table. A file that was missing may be the cause behind the cause. */
  private String reason(String problem, String cause) {
    List<String> parts =
        new ArrayList<>(List.of(cause.isEmpty() ? problem : problem + ": " + cause));
    parts.addAll(standIns);
    return String.join("; ", parts);
  }

  /** How a service has ended, and its last error. */
  private String whyDown(String service) {
    if (KILLED.matcher(compose.with("ps", "--all", service).run().output()).find()) {
      return service + " exited, killed by the kernel; it may need more memory than its limit";
    }
    String cause = lastError(service);
    return service + (cause.isEmpty() ? " exited without any output" : " exited with " + cause);
  }

  private String lastError(String service) {
    return StoreLog.cause(compose.with("logs", "--no-color", "--tail=200", service).run().output());
  }

  private List<String> notRunning(List<String> services) {
    String running = compose.with("ps", "--services", "--filter", "status=running").run().output();
    List<String> down = new ArrayList<>(services);
    down.removeAll(running.lines().toList());
    return down;
  }

  /** If Compose only reports that a dependency has failed, the cause is in that one's log. */
  private String whyNotStarted(String output) {
    Matcher dependency = FAILED_DEPENDENCY.matcher(output);
    if (!dependency.find() || !merged.path("services").has(dependency.group(1))) {
      return StoreLog.cause(output);
    }
    String service = dependency.group(1);
    return notRunning(List.of(service)).isEmpty()
        ? service + " runs, but its healthcheck fails"
        : whyDown(service);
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
    standIns.forEach(clause -> comments.add(clause + "."));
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
    ComposeProgram.Result result = new ComposeProgram(draft.up(), compose.environment()).run(stop);
    if (!log(result)) {
      throw CommandException.failed(reason(NOT_STARTED, whyNotStarted(result.output())));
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
        List<String> down = notRunning(draft.services());
        Optional<String> exited = down.stream().filter(downBefore::contains).findFirst();
        if (exited.isPresent()) {
          throw CommandException.failed(reason(NOT_STARTED, whyDown(exited.get())));
        }
        downBefore = down;
        check = limit.orAfter(EXIT_CHECK);
      }
    }
    if (!finder.responds(draft.urls().get(0))) {
      String said = lastError(draft.services().get(0));
      throw CommandException.failed(
          reason("the leader does not respond", said.isEmpty() ? "" : "its log has " + said)
              + "; let it serve HTTP on 0.0.0.0, at the port in the Compose file"
              + "\nFor another port or a slow start, put a line such as leader = http://"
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
    String plain = StoreLog.withoutColours(result.output());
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
