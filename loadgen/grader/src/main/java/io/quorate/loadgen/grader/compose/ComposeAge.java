package io.quorate.loadgen.grader.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.SettingsFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a file that is newer than the installed Compose from one that is wrong. Compose is too old
 * if the file uses a later feature, and the error is about that feature.
 */
final class ComposeAge {
  private static final Pattern VERSION = Pattern.compile("\\d{1,4}\\.\\d{1,4}(\\.\\d{1,4})?");

  private static final String UNKNOWN_KEY =
      "not allowed|does not match any|do not match any|Unsupported config option|unsupported option";

  /** A release that accepts the features for which Docker's manuals name no first release. */
  private static final String RECENT = "2.38.2";

  private static final Comparator<String> BY_NUMBER =
      Comparator.comparing(ComposeAge::numbers, Arrays::compare);

  /** One file, as text and as its documents. */
  private record Source(String text, List<JsonNode> documents) {
    /** The values at a path such as {@code services.*.build}, in which * is any key or item. */
    Stream<JsonNode> at(String path) {
      Stream<JsonNode> nodes = documents.stream();
      for (String step : path.split("\\.", -1)) {
        nodes =
            step.equals("*")
                ? nodes.flatMap(JsonNode::valueStream)
                : nodes.filter(node -> node.has(step)).map(node -> node.path(step));
      }
      return nodes;
    }
  }

  /**
   * Something that an old Compose rejects.
   *
   * @param since a release of Compose that accepts it
   * @param complaint a regular expression for a line of the error
   */
  private record Feature(String name, String since, String complaint, Predicate<Source> isUsed) {}

  private static final List<Feature> FEATURES =
      List.of(
          key("name", "2.3.3"),
          key("include", "2.20"),
          key("configs.*.content", "2.23.1"),
          key("configs.*.environment", RECENT),
          key("secrets.*.environment", "2.6"),
          key("networks.*.enable_ipv4", "2.33.1"),
          key("services.*.annotations", RECENT),
          key("services.*.attach", "2.20"),
          key("services.*.build.additional_contexts", "2.17"),
          key("services.*.build.cache_to", "2.4"),
          key("services.*.build.dockerfile_inline", "2.17"),
          key("services.*.build.no_cache", "2.4"),
          key("services.*.build.platforms", "2.10"),
          key("services.*.build.pull", "2.4"),
          key("services.*.build.secrets", "2.5"),
          key("services.*.build.tags", "2.5.1"),
          key("services.*.build.ulimits", "2.23.1"),
          key("services.*.cgroup", "2.15"),
          key("services.*.depends_on.*.required", "2.20"),
          key("services.*.depends_on.*.restart", "2.17"),
          key("services.*.deploy.resources.limits.pids", RECENT),
          key("services.*.develop", "2.22"),
          key("services.*.env_file.*.format", "2.30"),
          key("services.*.healthcheck.start_interval", "2.20.2"),
          key("services.*.label_file", "2.32.2"),
          key("services.*.networks.*.gw_priority", "2.33.1"),
          key("services.*.networks.*.interface_name", "2.36"),
          key("services.*.ports.*.app_protocol", "2.26"),
          key("services.*.ports.*.host_ip", RECENT),
          key("services.*.ports.*.name", RECENT),
          key("services.*.post_start", "2.30"),
          key("services.*.pre_stop", "2.30"),
          key("services.*.profiles", "1.28"),
          key("services.*.pull_policy", "1.29.2"),
          key("services.*.volumes.*.volume.subpath", RECENT),
          new Feature(
              "env_file with a path",
              "2.24",
              "env_file.*(invalid type|must be a)",
              file -> file.at("services.*.env_file.*.path").findAny().isPresent()),
          new Feature(
              "true or false without quotes in environment",
              RECENT,
              "environment.* contains (true|false)",
              file ->
                  file.at("services.*.environment.*")
                      .anyMatch(value -> value.asText().matches("(?i)true|false|yes|no|on|off"))),
          new Feature(
              "a file without version",
              "1.27",
              "Unsupported config option for services:|Version mismatch: file",
              file -> file.at("version").findAny().isEmpty()),
          text(
              "the file's version",
              "1.27.1",
              "Version in .* is unsupported",
              "version: *['\"](2\\.[1-4]|3\\.\\d)['\"]"),
          text(
              "service_completed_successfully",
              "1.29",
              "depends_on",
              "condition: *['\"]?service_completed_successfully"),
          text("${NAME:+VALUE}", RECENT, "(?i)invalid interpolation", "\\$\\{\\w+:?\\+"),
          text("the tag !reset", "2.24.4", "!reset", "\\s!reset\\b"),
          text("the tag !override", "2.24.4", "!override", "\\s!override\\b"));

  private ComposeAge() {}

  private static Feature key(String path, String since) {
    String key = path.substring(path.lastIndexOf('.') + 1);
    return new Feature(
        "the key '" + path.replace("services.*.", "").replace("*.", "") + "'",
        since,
        "^(?=.*(" + UNKNOWN_KEY + ")).*['\" ]" + key + "['\" ]",
        file -> file.at(path).findAny().isPresent());
  }

  private static Feature text(String name, String since, String complaint, String usage) {
    Pattern pattern = Pattern.compile(usage);
    return new Feature(name, since, complaint, file -> pattern.matcher(file.text()).find());
  }

  /**
   * A sentence that says so, if this error of {@code compose config} is due to the program's age.
   */
  static Optional<String> explain(ComposeProgram compose, List<Path> files, String error)
      throws CommandException {
    List<Source> sources = new ArrayList<>();
    for (Path file : files) {
      String text = SettingsFile.text(file.toString(), file, "Compose file");
      List<JsonNode> documents =
          ComposeYaml.parseWithMergeTags(file, text, SourceCheck.NONE).stream()
              .<JsonNode>map(Json.MAPPER::valueToTree)
              .toList();
      sources.add(new Source(text, documents));
    }
    List<Feature> rejected =
        FEATURES.stream()
            .filter(feature -> sources.stream().anyMatch(feature.isUsed()))
            .filter(
                feature ->
                    error.lines().anyMatch(Pattern.compile(feature.complaint()).asPredicate()))
            .toList();
    if (rejected.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> installed =
        VERSION
            .matcher(compose.with("version").run().output())
            .results()
            .map(MatchResult::group)
            .findFirst();
    return rejected.stream()
        .filter(feature -> BY_NUMBER.compare(installed.orElse("0"), feature.since()) < 0)
        .max(Comparator.comparing(Feature::since, BY_NUMBER))
        .map(
            feature ->
                "this machine's Docker Compose"
                    + installed.map(version -> " " + version).orElse("")
                    + " is too old for "
                    + feature.name()
                    + "; install Compose "
                    + feature.since()
                    + " or later");
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }
}
