package io.quorate.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** All commands behave alike. This test is in the only module that has them all. */
final class CommandTreeTest {
  private static final Map<String, CommandLine> TREE = CommandTree.root("quorate").getSubcommands();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  static List<String> commands() {
    return Resources.text(CommandTable.class, "commands.txt")
        .lines()
        .filter(line -> line.matches("\\w+ (cli|server|loadgen) .*"))
        .map(line -> line.split(" ", 2)[0])
        .toList();
  }

  private Terminal terminal(OutputStream output) {
    // No command can send a request with this URL.
    return new Terminal(
        InputStream.nullInputStream(),
        output,
        new PrintStream(err, true, UTF_8),
        Map.of("QUORATE_URL", "invalid"));
  }

  private String output(String... arguments) {
    out.reset();
    assertThat(CommandRunner.run("help", terminal(out), arguments)).isZero();
    return out.toString(UTF_8);
  }

  private String refusal(String... arguments) {
    err.reset();
    assertThat(CommandRunner.run("help", terminal(out), arguments)).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(out.size()).isZero();
    assertThat(err.toString(UTF_8)).hasLineCount(1);
    return err.toString(UTF_8);
  }

  @Test
  void helpAndCompletionListEveryCommand() {
    assertThat(output().lines().filter(line -> line.startsWith("  ")))
        .allMatch(line -> line.length() <= 100)
        .map(line -> line.strip().split(" ", 2)[0])
        .isEqualTo(commands());
    assertThat(output("completion")).contains(String.join(" ", commands()), "--if-absent");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpIsPrintedOnlyOnRequest(String name) {
    for (String flag : List.of("-h", "--help", "-V")) {
      refusal(name, "word", flag);
    }
    assertThat(refusal(name, "-hello")).contains("'-hello'");
    assertThat(refusal(name, "--hepl")).containsPattern("did you mean .*--help");
    String help = output("help", name);
    assertThat(help).startsWith("Usage: quorate " + name).isEqualTo(output(name, "-h"));
    assertThat(help.lines().takeWhile(line -> !line.equals("Environment variables:")))
        .allMatch(line -> line.length() <= 100);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void commandsThatUseAClusterShareTheirOptions(String name) {
    CommandSpec spec = Objects.requireNonNull(TREE.get(name)).getCommandSpec();
    if (spec.findOption("--url") == null) {
      assertThat(name)
          .matches(
              "cluster|init|node|restore|verify|token|play|choose|compare|grade|target|delays|help|version|completion");
      return;
    }
    assertThat(spec.optionsMap())
        .containsKeys("--ca", "--cert", "--key", "--token-file", "--timeout", "--json");
    assertThat(spec.optionsMap().containsKey("--w"))
        .isEqualTo(name.matches("put|delete|incr|batch|import|revert|lock|drive|sweep"));
  }

  @ParameterizedTest
  @CsvSource({"gett, get", "stauts, status", "dlete, delete", "PUT, put"})
  void typoGetsASuggestion(String typed, String meant) {
    assertThat(refusal(typed)).contains("did you mean " + meant);
  }

  @Test
  void unrelatedCommandIsNotSuggested() {
    assertThat(refusal("gte")).contains("unknown command").doesNotContain("delete");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@pom.xml",
        "@@a",
        "-5",
        "-0.5",
        "-",
        "\"a\"",
        "${user.home}",
        "help",
        "-- -h",
        "-- --"
      })
  void valueArrivesUnchanged(String typed) {
    String[] words = ("put k " + typed).split(" ", -1);
    assertThat(CommandRunner.parse("help", terminal(out), words))
        .hasFieldOrPropertyWithValue("value", words[words.length - 1]);
  }

  @Test
  void fileOfFlagsIsReadOnlyInThePlaceOfAFlag(@TempDir Path directory) throws IOException {
    String file = "@" + Files.writeString(directory.resolve("flags"), "--writes ten");
    assertThat(refusal("switchover", file)).contains("--writes");
    assertThat(refusal("delays", file)).contains("got 'ten'");
    assertThat(refusal("delays", "--writes", file)).contains("got '" + file);
  }

  @Test
  void diffReportsItsDifferencesSilentlyOnceItsReaderHasLeft(@TempDir Path directory)
      throws IOException {
    String before = Files.writeString(directory.resolve("old"), "{\"a\":1}").toString();
    String after = Files.writeString(directory.resolve("new"), "{\"a\":2}").toString();
    Pipe pipe = Pipe.open();
    pipe.source().close();
    try (OutputStream output = Channels.newOutputStream(pipe.sink())) {
      var errors = new PrintStream(err, true, UTF_8);
      var terminal = new Terminal(InputStream.nullInputStream(), output, errors, Map.of());
      assertThat(CommandRunner.run("help", terminal, "diff", before, after)).isOne();
    }
    assertThat(err.size()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"version, 0", "token, 1"})
  void lostOutputIsAFailureUnlessItsReaderMayLeave(String name, int afterBrokenPipe)
      throws IOException {
    Pipe pipe = Pipe.open();
    Terminal terminal = terminal(new BufferedOutputStream(Channels.newOutputStream(pipe.sink())));
    pipe.source().close();
    assertThat(CommandRunner.run("help", terminal, name)).isEqualTo(afterBrokenPipe);
    pipe.sink().close();
    assertThat(CommandRunner.run("help", terminal, name)).isEqualTo(ExitStatus.FAILED);
  }
}
