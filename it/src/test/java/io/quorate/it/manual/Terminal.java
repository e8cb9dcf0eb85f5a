package io.quorate.it.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shell into which a test pastes blocks of the manual. As for a reader, variables, functions and
 * background jobs last from one block to the next, and a failed command does not stop the next one.
 */
public final class Terminal implements AutoCloseable {

  /** Long enough to build an image. Each test has its own timeout. */
  private static final Duration COMMAND_LIMIT = Duration.ofMinutes(30);

  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Pattern PROMPT = Pattern.compile("\n\\[exit status (\\d+)]\n");

  /** Counts the calls of programs in directories, because the parts of a pipe run at once. */
  private static final String FAILING_STEP =
      """
      step_of_test() {
        local step=1
        until command mkdir "$steps_of_test/$step" 2>/dev/null; do step=$((step + 1)); done
        if [ "$step" = "$failing_step" ]; then echo "$*" >"$steps_of_test/failed"; return 1; fi
        command "$@"
      }
      """;

  /** The blocks that have succeeded in any terminal of this JVM. */
  private static final Set<ShellBlock> SUCCEEDED = ConcurrentHashMap.newKeySet();

  private final Map<String, String> replacements = new LinkedHashMap<>();
  private final Path screen;
  private final Process shell;

  /** The length of the screen's text up to the last prompt. */
  private int consumed;

  /**
   * Opens a terminal.
   *
   * @param bash starts a bash that reads commands from its standard input, on any machine
   */
  public Terminal(ProcessBuilder bash) {
    screen = Unchecked.get(() -> Files.createTempFile("terminal", ".log"));
    shell = Command.start(bash.redirectErrorStream(true).redirectOutput(screen.toFile()));
  }

  static boolean hasRun(ShellBlock block) {
    return SUCCEEDED.contains(block);
  }

  /** Replaces what a reader would replace in later commands: an address, a host or a path. */
  public Terminal replacing(String printed, String actual) {
    replacements.put(printed, actual);
    return this;
  }

  /** The text with this terminal's replacements. */
  String adapted(String text) {
    if (replacements.isEmpty()) {
      return text;
    }
    // One pass, so that no replacement is itself replaced.
    return Pattern.compile(replacements.keySet().stream().map(Pattern::quote).collect(joining("|")))
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(replacements.get(match.group())));
  }

  /** Pastes a block, each of whose commands must succeed. Returns stdout and stderr. */
  public String run(ShellBlock block) {
    return successful(attempt(block), block);
  }

  /** Pastes a block that may fail. The status is that of the first command that has failed. */
  public Command attempt(ShellBlock block) {
    Command result = enterAll(block.commands());
    if (result.status() == 0) {
      SUCCEEDED.add(block);
    }
    return result;
  }

  /**
   * Pastes a block whose last command keeps running, and waits until the assertion holds for what
   * that command has printed. The terminal is then busy until it is closed.
   */
  public void start(ShellBlock block, Consumer<String> isRunning) {
    List<String> commands = block.commands();
    successful(enterAll(commands.subList(0, commands.size() - 1)), block);
    send(commands.get(commands.size() - 1));
    Eventually.asserted(START_LIMIT, () -> isRunning.accept(unread()));
    assertThat(unread()).as("%s has ended", block).doesNotContainPattern(PROMPT);
    SUCCEEDED.add(block);
  }

  /**
   * Pastes a block again and again. The first time, the first call of any of the programs fails
   * without running; the next time, the second call; and so on. The last time, no call fails, and
   * the block must succeed.
   *
   * @param programs as the block names them, such as {@code docker}
   * @param afterFailure gets the call that has failed. It asserts that the data has survived, and
   *     restores the state from which the block starts
   * @return what the last run has printed
   */
  public String runFailingEachStep(
      ShellBlock block, List<String> programs, Consumer<String> afterFailure) {
    for (int step = 1; ; step++) {
      type(FAILING_STEP + "steps_of_test=$(mktemp -d) failing_step=" + step);
      programs.forEach(program -> type(program + "() { step_of_test " + program + " \"$@\"; }"));
      Command result = enterAll(block.commands());
      type("unset -f " + String.join(" ", programs));
      String failed = type("cat \"$steps_of_test/failed\" 2>/dev/null; rm -r \"$steps_of_test\"");
      if (failed.isEmpty()) {
        assertThat(step).as("%s calls none of %s", block, programs).isGreaterThan(1);
        String printed = successful(result, block);
        SUCCEEDED.add(block);
        return printed;
      }
      afterFailure.accept(failed.strip());
    }
  }

  /** Runs a command of the test's own, which must succeed. Returns stdout and stderr. */
  public String type(String command) {
    return successful(enter(command), command);
  }

  /** Runs a command of the test's own, which may fail. */
  public Command enter(String command) {
    send(command);
    Matcher prompt =
        Eventually.present(
            COMMAND_LIMIT,
            command,
            () -> {
              assertThat(shell.isAlive()).as("the shell has exited:%n%s", unread()).isTrue();
              Matcher matcher = PROMPT.matcher(unread());
              return matcher.find() ? matcher : null;
            });
    String printed = unread().substring(0, prompt.start());
    consumed += prompt.end();
    return new Command(Integer.parseInt(prompt.group(1)), printed);
  }

  private Command enterAll(List<String> commands) {
    int status = 0;
    StringBuilder printed = new StringBuilder();
    for (String command : commands) {
      Command result = enter(command);
      printed.append(result.printed());
      if (status == 0) {
        status = result.status();
      }
    }
    return new Command(status, printed.toString());
  }

  private void send(String command) {
    String quoted = "'" + adapted(command).replace("'", "'\\''") + "'";
    String line = "eval " + quoted + " </dev/null; printf '\\n[exit status %s]\\n' $?\n";
    Unchecked.run(
        () -> {
          shell.getOutputStream().write(line.getBytes(UTF_8));
          shell.getOutputStream().flush();
        });
  }

  private String unread() {
    return new String(Unchecked.get(() -> Files.readAllBytes(screen)), UTF_8).substring(consumed);
  }

  private static String successful(Command result, Object command) {
    assertThat(result.status()).as("status of %s%n%s", command, result.printed()).isZero();
    return result.printed();
  }

  /** Kills the shell, and all that it has started. */
  @Override
  public void close() {
    Launcher.killTree(shell);
    Unchecked.run(() -> Files.deleteIfExists(screen));
  }
}
