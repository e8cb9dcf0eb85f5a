package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds a project's images within a limit on memory.
 *
 * <p>The engine's own BuildKit accepts no limit (moby/buildkit 593), so it is never used. The
 * classic builder comes first, because it sees the engine's images. A build that needs BuildKit
 * gets a builder in a container with the same limit, which has to pull every image again.
 *
 * @param docker the program that has {@code buildx}
 * @param builder a name for the project's own builder
 * @param log receives the result of each command
 */
record LimitedBuild(
    ComposeProgram compose,
    ComposeProgram docker,
    String builder,
    long memoryMebibytes,
    Consumer<ComposeProgram.Result> log,
    StopSignal stop) {

  /** Twice a container's limit, because compilers need more than what they build. */
  static final long MEMORY_MEBIBYTES = 4096;

  private static final String NOT_BUILT = "the store does not build";
  private static final String NO_FAULT = ". That is no fault of the store";
  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,3})\\.(\\d{1,3})\\.\\S+");

  /** A step's status after SIGKILL, or how BuildKit, a shell or a build tool reports that. */
  private static final Pattern KILLED =
      Pattern.compile(
          "(?m)(non-zero|exit) code: 137\\b|successfully: cannot allocate memory|\\bKilled$|signal: killed|SIGKILL: kill");

  /** Why a build has failed. The cause quotes the output, and may be empty. */
  record Failure(String problem, String cause) {}

  /** Builds all services, because {@code up} would build the rest without a limit. */
  @Nullable Failure run(JsonNode services) {
    Matcher version = VERSION.matcher(compose.with("version", "--short").run().output().strip());
    int major = version.matches() ? Integer.parseInt(version.group(1)) : 0;
    int minor = version.matches() ? Integer.parseInt(version.group(2)) : 0;
    if (major == 2 && minor < 18 && services.valueStream().anyMatch(each -> each.has("build"))) {
      return ofMachine(
          "this machine's Docker Compose cannot limit a build's memory; install Compose 2.20");
    }
    boolean selectsBuilder = major > 2 || (major == 2 && minor >= 20);
    if (services.valueStream().anyMatch(each -> BuildKitFeatures.areUsedBy(each.path("build")))) {
      return selectsBuilder ? withBuildKit() : withoutBuildKit("");
    }
    for (String service : RunningPart.names(services)) {
      // One at a time, so that the limit covers them all, and equal steps come from the cache.
      ComposeProgram.Result built =
          run(build("0").with("--memory=" + memoryMebibytes + "m", service));
      if (!built.succeeded()) {
        return afterClassicFailure(built.output(), selectsBuilder);
      }
    }
    return null;
  }

  /** The builders differ in more than features: BuildKit skips unused stages, for example. */
  private @Nullable Failure afterClassicFailure(String output, boolean selectsBuilder) {
    if (output.contains("option requires BuildKit")) {
      return selectsBuilder ? withBuildKit() : withoutBuildKit("");
    }
    boolean retries = selectsBuilder && !stop.isRequested() && !KILLED.matcher(output).find();
    return retries && withBuildKit() == null ? null : explain(output);
  }

  private @Nullable Failure withBuildKit() {
    if (!docker.with("buildx", "version").run().succeeded()) {
      return withoutBuildKit("");
    }
    ComposeProgram remove = docker.with("buildx", "rm", "--force", builder);
    remove.run(); // that of a run that was killed
    try {
      ComposeProgram.Result created =
          run(
              docker
                  .with("buildx", "create", "--name=" + builder, "--bootstrap")
                  .with("--driver=docker-container")
                  .with("--driver-opt=memory=" + memoryMebibytes + "m")
                  .with("--driver-opt=memory-swap=" + memoryMebibytes + "m"));
      if (!created.succeeded()) {
        return withoutBuildKit(StoreLog.cause(created.output()));
      }
      ComposeProgram.Result built = run(build("1").with("--builder=" + builder));
      return built.succeeded() ? null : explain(built.output());
    } finally {
      remove.run();
    }
  }

  private ComposeProgram build(String usesBuildKit) {
    Map<String, String> variables = new HashMap<>(compose.environment());
    variables.put("DOCKER_BUILDKIT", usesBuildKit);
    // Compose 1 would otherwise call docker build, and drop the limit.
    variables.put("COMPOSE_DOCKER_CLI_BUILD", "0");
    return new ComposeProgram(compose.words(), variables).with("build", "--force-rm");
  }

  private ComposeProgram.Result run(ComposeProgram command) {
    ComposeProgram.Result result = command.run(stop);
    log.accept(result);
    return result;
  }

  private Failure explain(String output) {
    // Before 1.27, Compose takes the override file, which has no version, for one of version 1.
    if (output.contains("Version mismatch: file")) {
      return ofMachine("this machine's Docker Compose is too old; install Compose 2");
    }
    if (KILLED.matcher(StoreLog.withoutColours(output)).find()) {
      return new Failure(
          NOT_BUILT,
          "a step was killed, most likely at the limit of "
              + memoryMebibytes
              + " MiB of memory; let it run fewer jobs at once, or with a smaller heap");
    }
    return new Failure(NOT_BUILT, StoreLog.cause(output));
  }

  private static Failure withoutBuildKit(String cause) {
    return ofMachine(
        "this machine's Docker builds without BuildKit, which the Dockerfile needs; install Compose 2.20 and Buildx 0.12, which must be able to pull moby/buildkit"
            + (cause.isEmpty() ? "" : " (" + cause + ")"));
  }

  private static Failure ofMachine(String problem) {
    return new Failure(problem + NO_FAULT, "");
  }
}
