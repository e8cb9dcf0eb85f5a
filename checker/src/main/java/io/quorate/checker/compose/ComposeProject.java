package io.quorate.checker.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.checker.external.SettingsFile;
import io.quorate.command.CommandException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store's Compose files, chosen and merged as Compose does it. */
public final class ComposeProject {
  /** In the order in which Compose looks for them. */
  private static final List<String> NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  /** The main file comes first. */
  public final List<Path> files;

  final List<String> program;
  final List<Service> services;

  /** Which parser has read the files, for people. */
  final String origin;

  private final ComposeProgram.@Nullable Result config;

  /** May refuse the files, and those that they refer to, before Compose opens or fetches any. */
  public interface SourceCheck {
    void check(Set<Path> sources, List<String> unresolved) throws CommandException, IOException;
  }

  /** Reads a file, or the files that Compose would use in a directory. */
  public ComposeProject(
      Path given,
      @Nullable ComposeProgram compose,
      Map<String, String> environment,
      SourceCheck check)
      throws CommandException {
    Path dotEnv = Files.isDirectory(given) ? given.resolve(".env") : given.resolveSibling(".env");
    program = compose == null ? ComposeProgram.PLUGIN : compose.words();
    try {
      Variables shell = new Variables(environment);
      Variables variables = shell.over(shell.read(dotEnv));
      files = locate(given, variables.values());
      Path main = files.get(0);
      // Our own parser goes first, because it refuses what would keep Compose busy for minutes.
      ComposeFile file = new ComposeFile(main, variables);
      for (Path each : files) {
        String yaml = SettingsFile.text(each.toString(), each, "Compose file");
        Map<?, ?> document =
            ComposeFile.parse(
                each, compose == null ? yaml : yaml.replaceAll(" !(reset|override)\\b", " !"));
        file.add(each, document);
      }
      file.sources.addAll(List.of(dotEnv, main.resolveSibling(".env")));
      check.check(file.sources, file.unresolved);
      List<Service> unmerged = file.services();
      config = compose == null ? null : compose.config(files, environment);
      String name = String.join(" ", program);
      if (config != null && config.succeeded()) {
        file = new ComposeFile(main, variables);
        file.add(main, ComposeFile.parse(main, config.output()));
        services = file.services();
        origin = "From " + main.getFileName() + ", as " + name + " config reads it.";
      } else {
        services = unmerged;
        String cause =
            config == null
                ? "Found no Docker Compose"
                : TargetDraft.CHECK + name + " config fails; run it to see why";
        origin = cause + ". Quorate has read " + main.getFileName() + " itself.";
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
              + ": found no Compose file; name one, or the folder that has it");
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
  public ObjectNode merged() throws CommandException {
    if (!Objects.requireNonNull(config).succeeded()) {
      throw CommandException.badUsage("Compose rejects the file; correct it\n" + config.output());
    }
    ObjectNode merged = Json.MAPPER.valueToTree(ComposeFile.parse(files.get(0), config.output()));
    merged.withObjectProperty("services").retain(services.stream().map(Service::name).toList());
    return merged;
  }
}
