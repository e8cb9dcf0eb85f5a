package io.quorate.loadgen.grader.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store's Compose files, as {@code docker compose config} merges them.
 *
 * <p>{@link ComposeFile} reads them first. Compose would open any file or URL that a student names,
 * and expand aliases and variables without a limit.
 */
public final class ComposeProject {
  /** In the order in which Compose looks for them. */
  private static final List<String> NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final int MAX_ERROR_CHARS = 300;

  /** The main file comes first. */
  public final List<Path> files;

  final List<String> program;
  final List<Service> services;

  /** What Compose has printed. Empty in a preview. */
  private final Map<?, ?> config;

  private final Path dotEnv;
  private final Map<String, String> environment;
  private final SourceCheck check;
  private final Map<String, CommandException> refusals;
  private final StandIns standIns;
  private final Map<String, List<Path>> replacedFiles;

  /** Has Compose read a file, or the files that it would use in a directory. */
  public static ComposeProject read(
      Path given, ComposeProgram compose, Map<String, String> environment, SourceCheck check)
      throws CommandException {
    return new ComposeProject(given, compose, environment, check, StandIns.none());
  }

  /** The same with {@link StandIns}, for a caller that runs only the {@link #merged} file. */
  public static ComposeProject readWithStandIns(
      Path given, ComposeProgram compose, Map<String, String> environment, SourceCheck check)
      throws CommandException {
    return new ComposeProject(given, compose, environment, check, new StandIns(true, check));
  }

  /** Approximates the services without running Compose, to tell a store from other projects. */
  public static ComposeProject preview(
      Path given, Map<String, String> environment, SourceCheck check) throws CommandException {
    return new ComposeProject(given, null, environment, check, StandIns.none());
  }

  private ComposeProject(
      Path given,
      @Nullable ComposeProgram compose,
      Map<String, String> environment,
      SourceCheck check,
      StandIns standIns)
      throws CommandException {
    this.standIns = standIns;
    this.environment = environment;
    this.check = check;
    Path usual = Files.isDirectory(given) ? given.resolve(".env") : given.resolveSibling(".env");
    program = compose == null ? ComposeProgram.PLUGIN : compose.words();
    try {
      check.checkPath(usual);
      dotEnv = standIns.forOptional(usual);
      Variables variables = withDotEnv(environment);
      files = locate(given, variables.values());
      Path main = files.get(0);
      check.checkPath(main.resolveSibling(".env"));
      ComposeFile file = parse(variables);
      refusals = file.refusals;
      replacedFiles = file.replacedFiles();
      List<Service> unmerged = file.services();
      if (!refusals.isEmpty()) {
        checkFilesOf(likelyNodes(unmerged));
      }
      if (compose == null) {
        config = Map.of();
        services = unmerged;
      } else {
        ComposeProgram reader =
            dotEnv.equals(usual) ? compose : compose.with("--env-file", dotEnv.toString());
        config = ComposeYaml.parse(main, merge(compose, reader), check).get(0);
        file = new ComposeFile(main, variables, SourceCheck.NONE, StandIns.none());
        file.add(main, config);
        services = file.services();
      }
    } catch (IllegalArgumentException | IOException impossible) {
      throw CommandException.badUsage(given + ": " + impossible.getMessage());
    }
    if (services.isEmpty()) {
      throw CommandException.badUsage(
          files.get(0)
              + ": has no services; name the store's Compose file, or set COMPOSE_PROFILES");
    }
  }

  private Variables withDotEnv(Map<String, String> values) throws CommandException {
    Variables shell = new Variables(values);
    return shell.over(shell.read(dotEnv));
  }

  private ComposeFile parse(Variables variables) throws CommandException, IOException {
    ComposeFile file = new ComposeFile(files.get(0), variables, check, standIns);
    for (Path each : files) {
      file.add(each);
    }
    return file;
  }

  /** The services as our own parser reads them if the shell has this variable. */
  List<Service> servicesWith(String name, String value) throws CommandException {
    try {
      return parse(withDotEnv(new Variables(Map.of(name, value)).over(environment).values()))
          .services();
    } catch (IllegalArgumentException | IOException impossible) {
      throw CommandException.badUsage(files.get(0) + ": " + impossible.getMessage());
    }
  }

  private List<String> likelyNodes(List<Service> all) {
    try {
      return Roles.of(files.get(0), all).nodes().stream().map(Service::name).toList();
    } catch (CommandException noRoles) {
      return all.stream().map(Service::name).toList();
    }
  }

  private String merge(ComposeProgram compose, ComposeProgram reader)
      throws CommandException, IOException {
    ComposeProgram.Result result = config(reader);
    if (result.succeeded()) {
      return result.output();
    }
    String cause =
        compose.nameWithVersion()
            + " rejects the file; correct the file or upgrade Compose: "
            + lastLine(result.output());
    boolean isQuoted = cause.endsWith(result.output().strip());
    throw CommandException.badUsage(isQuoted ? cause : cause + "\n" + result.output());
  }

  /** Compose prints its warnings first, and the error last. */
  private static String lastLine(String output) {
    String line = output.strip().lines().reduce("", (earlier, later) -> later).strip();
    return line.substring(0, Math.min(line.length(), MAX_ERROR_CHARS));
  }

  /**
   * Has Compose merge the files, with a last one that keeps it from opening what was refused, or is
   * missing.
   */
  private ComposeProgram.Result config(ComposeProgram compose)
      throws CommandException, IOException {
    if (refusals.isEmpty() && replacedFiles.isEmpty()) {
      return compose.config(files, environment);
    }
    try (var scratch = new ScratchDirectory(Files.createTempDirectory("quorate-compose"))) {
      StringBuilder yaml = new StringBuilder("services:\n");
      refusals
          .keySet()
          .forEach(
              name ->
                  yaml.append("  '" + name + "': {env_file: !reset [], label_file: !reset []}\n"));
      replacedFiles.forEach(
          (name, paths) -> {
            List<String> escaped =
                paths.stream().map(path -> path.toString().replace("$", "$$")).toList();
            yaml.append("  '" + name + "': {env_file: !override " + Json.compact(escaped) + "}\n");
          });
      Path reset = Files.writeString(scratch.path().resolve("reset.yml"), yaml);
      ComposeProgram.Result result =
          compose.config(Stream.concat(files.stream(), Stream.of(reset)).toList(), environment);
      if (!result.succeeded()) {
        // An old Compose lacks !reset, and its error may quote a refused file.
        checkFilesOf(refusals.keySet());
      }
      return result;
    }
  }

  /** The missing files that were replaced, each as a clause. */
  public List<String> standIns() {
    return standIns.notes();
  }

  /** Fails if one of these services takes variables or labels from a refused file. */
  public void checkFilesOf(Collection<String> running) throws CommandException {
    for (String name : running) {
      CommandException refusal = refusals.get(name);
      if (refusal != null) {
        throw refusal;
      }
    }
  }

  public static Optional<Path> mainFile(Path directory) {
    return NAMES.stream().map(directory::resolve).filter(Files::isRegularFile).findFirst();
  }

  private static List<Path> locate(Path given, Map<String, String> variables)
      throws CommandException {
    String listed = variables.getOrDefault("COMPOSE_FILE", "");
    if (Files.isDirectory(given) && !listed.isEmpty()) {
      String separator = variables.getOrDefault("COMPOSE_PATH_SEPARATOR", File.pathSeparator);
      return Stream.of(listed.split(Pattern.quote(separator), -1)).map(given::resolve).toList();
    }
    Path main = mainFile(given).orElse(given);
    if (!Files.isRegularFile(main)) {
      throw CommandException.badUsage(
          given.toAbsolutePath().normalize()
              + ": found no Compose file; name the folder that has it, and if the file has an unusual name, set COMPOSE_FILE in that folder's .env");
    }
    Stream<Path> override =
        NAMES.stream()
            .filter(name -> NAMES.contains(String.valueOf(main.getFileName())))
            .map(name -> main.resolveSibling(name.replace(".", ".override.")))
            .filter(Files::isRegularFile)
            .limit(1);
    return Stream.concat(Stream.of(main), override).toList();
  }

  /** What Compose makes of the files, without the services of inactive profiles. */
  public ObjectNode merged() {
    ObjectNode merged = Json.MAPPER.valueToTree(config);
    merged.withObjectProperty("services").retain(services.stream().map(Service::name).toList());
    return merged;
  }
}
