package io.quorate.loadgen;

import io.quorate.command.CommandRunner;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs commands as {@code main} does, against a fake leader with two fake followers. */
public final class Commands implements AutoCloseable {
  public static final String NO_WARMUP = "--warmup-limit=0s";

  public final FakeNode first = FakeNode.follower();
  public final FakeNode second = FakeNode.follower();
  public final FakeNode leader = FakeNode.leader(first, second);
  final Map<String, String> variables =
      new HashMap<>(Map.of("QUORATE_COMMAND", "java -jar loadgen.jar"));
  final StopSignal stop = new StopSignal();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /** Sweeps the leader with these flags, and returns the exit status. */
  int sweep(Path directory, String... flags) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--leader",
                leader.url().toString(),
                "--out",
                directory.toString(),
                "--keys",
                "20",
                "--seed",
                "11"));
    arguments.addAll(List.of(flags));
    return run(arguments);
  }

  /** Runs a command, and returns its exit status. */
  public int run(List<String> arguments) {
    return run(arguments, variables, out, err, stop, List.of("false"));
  }

  static int run(
      List<String> arguments,
      Map<String, String> variables,
      OutputStream out,
      OutputStream err,
      StopSignal stop,
      List<String> nodeCommand) {
    var terminal =
        new Terminal(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            variables);
    Subcommand command = CommandRunner.parse("sweep", terminal, arguments.toArray(String[]::new));
    return CommandRunner.execute(
        command instanceof LoadCommand load ? same -> load.run(same, stop, nodeCommand) : command,
        terminal);
  }

  /** What the commands printed. */
  public String printed() {
    return out.toString(StandardCharsets.UTF_8);
  }

  /** What the commands printed on standard error. */
  public String errors() {
    return err.toString(StandardCharsets.UTF_8);
  }

  void clearErrors() {
    err.reset();
  }

  @Override
  public void close() {
    leader.close();
    first.close();
    second.close();
  }
}
