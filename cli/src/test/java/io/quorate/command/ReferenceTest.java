package io.quorate.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Compares the manual's lists of commands, variables, error codes, metrics, status fields and event
 * kinds with the code. {@code -Dquorate.reference=rewrite} rewrites them instead.
 */
final class ReferenceTest {
  private static final Path PAGES = Path.of("../docs/reference");
  private static final String END = "<!-- end -->";
  private static final String MARK =
      "<!-- The rest of this page is generated from the code. See ReferenceTest. -->\n";

  /** A flag that this many commands describe alike is explained only once. */
  private static final int COMMON = 3;

  /** The heading of each group of variables, by its first variable. */
  private static final Map<Variable, String> GROUPS =
      Map.of(
          Variable.ROLE, "Node and cluster",
          Variable.WRITE_QUORUM, "Quorums and zones",
          Variable.MIN_DELAY_MS, "Injected delay",
          Variable.WRITE_TIMEOUT_MS, "Replication and failover",
          Variable.DATA_DIR, "Disk",
          Variable.MAX_STORE_BYTES, "Memory limits",
          Variable.MAX_CONNECTIONS, "Clients",
          Variable.TLS, "Access",
          Variable.HEADER_TIMEOUT_MS, "HTTP timeouts",
          Variable.EVENT_LOOPS, "Process");

  /** A flag or a positional argument, as the help describes it. */
  private record Argument(String name, String usage, String description) {
    static Argument of(ArgSpec spec) {
      String description = String.join(" ", spec.description());
      if (spec instanceof OptionSpec option) {
        String name = option.longestName();
        String label = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        return new Argument(name, name + label, description);
      }
      return new Argument(spec.paramLabel(), spec.paramLabel(), description);
    }

    String row() {
      return "| `" + usage.replace("|", "\\|") + "` | " + markdown(description) + " |\n";
    }
  }

  @Test
  void pageOfCommandsShowsTheirHelp() throws IOException {
    assertEndsWith("command-line.md", commands());
  }

  @Test
  void pageOfVariablesShowsTheirHelp() throws IOException {
    assertEndsWith("configuration.md", variables());
  }

  @Test
  void pageOfErrorsShowsEveryCode() throws IOException {
    assertHasBlock("errors.md", "error codes", ReferenceTables.errorCodes());
  }

  @Test
  void pageOfMetricsShowsEveryMetric() throws IOException {
    assertHasBlock("metrics.md", "metrics", ReferenceTables.metrics());
  }

  @Test
  void pageOfEventsShowsEveryKind() throws IOException {
    assertHasBlock("events.md", "event kinds", ReferenceTables.eventKinds());
  }

  @Test
  void pageOfTheStatusShowsEveryField() throws IOException {
    assertHasBlock("status.md", "status fields", ReferenceTables.statusFields());
    assertHasBlock("status.md", "follower fields", ReferenceTables.followerFields());
  }

  private static void assertHasBlock(String name, String block, String generated)
      throws IOException {
    Path page = PAGES.resolve(name);
    String text = Files.readString(page).replace("\r\n", "\n");
    String start = "<!-- Generated from the code: " + block + ". See ReferenceTest. -->\n";
    assertThat(text).containsSubsequence(start, END);
    int from = text.indexOf(start) + start.length();
    String rest = text.substring(text.indexOf(END, from));
    assertHasContent(page, text.substring(0, from) + "\n" + generated.strip() + "\n\n" + rest);
  }

  private static void assertEndsWith(String name, String generated) throws IOException {
    Path page = PAGES.resolve(name);
    String text = Files.readString(page).replace("\r\n", "\n");
    assertThat(text).contains(MARK);
    assertHasContent(page, text.substring(0, text.indexOf(MARK)) + MARK + generated);
  }

  private static void assertHasContent(Path page, String expected) throws IOException {
    if (System.getProperty("quorate.reference", "").equals("rewrite")) {
      Files.writeString(page, expected);
    }
    assertThat(page)
        .as("-Dquorate.reference=rewrite updates %s", page)
        .usingCharset(UTF_8)
        .hasContent(expected);
  }

  private static String variables() {
    StringBuilder text = new StringBuilder();
    for (Variable variable : Variable.values()) {
      String group = GROUPS.get(variable);
      if (group != null) {
        text.append("\n## ").append(group).append("\n\n");
        text.append("| Variable | Meaning | Default | Accepts |\n|---|---|---|---|\n");
      }
      text.append(
          Stream.of(variable.description, variable.defaultValue, variable.accepts)
              .map(ReferenceTest::markdown)
              .collect(joining(" | ", "| `" + variable + "` | ", " |\n")));
    }
    return text.toString();
  }

  private static String commands() {
    Map<String, CommandLine> tree = CommandTree.root("quorate").getSubcommands();
    Map<Argument, Long> uses =
        tree.values().stream()
            .flatMap(command -> arguments(command.getCommandSpec()).stream())
            .filter(argument -> argument.name().startsWith("-"))
            .collect(groupingBy(flag -> flag, LinkedHashMap::new, counting()));
    uses.values().removeIf(count -> count < COMMON);
    List<Argument> common = List.copyOf(uses.keySet());
    assertThat(common).extracting(Argument::name).doesNotHaveDuplicates();

    StringBuilder text = new StringBuilder("\n## Common flags\n").append(table(common));
    String heading = "";
    for (CommandTable.Entry entry : CommandTable.available()) {
      if (!entry.heading().equals(heading)) {
        heading = entry.heading();
        text.append("\n## ").append(markdown(heading)).append('\n');
      }
      text.append(section(CommandTree.leaf(entry, entry.create(), entry.name()), common));
    }
    return text.toString();
  }

  private static String section(CommandLine command, List<Argument> common) {
    CommandSpec spec = command.getCommandSpec();
    List<Argument> own = new ArrayList<>(arguments(spec));
    String shared =
        common.stream()
            .filter(own::contains)
            .map(flag -> "`" + flag.name() + "`")
            .collect(joining(", "));
    own.removeAll(common);
    return "\n### "
        + spec.name()
        + "\n\n"
        + Stream.of(spec.usageMessage().description())
            .map(ReferenceTest::markdown)
            .collect(joining("\n\n"))
        + "\n"
        + (own.isEmpty() ? "" : table(own))
        + (shared.isEmpty() ? "" : "\nCommon flags: " + shared + ".\n");
  }

  /** The positional arguments and then the flags, without those that only print help. */
  private static List<Argument> arguments(CommandSpec spec) {
    Stream<OptionSpec> flags =
        spec.options().stream().filter(flag -> !flag.usageHelp() && !flag.versionHelp());
    return Stream.<ArgSpec>concat(spec.positionalParameters().stream(), flags)
        .filter(argument -> !argument.hidden())
        .map(Argument::of)
        .toList();
  }

  private static String table(List<Argument> arguments) {
    return arguments.stream()
        .map(Argument::row)
        .collect(joining("", "\n| Argument | Meaning |\n|---|---|\n", ""));
  }

  /** Escapes a text of the help, and marks flags and variables as code. */
  private static String markdown(String text) {
    return text.strip()
        .replace("%%", "%")
        .replaceAll("\\s+", " ")
        .replaceAll("[*<|]", "\\\\$0")
        .replaceAll("(?<![\\w-])--[a-z][a-z0-9-]*|(?<![\\w/])[A-Z]+(?:_[A-Z]+)+\\b", "`$0`");
  }
}
