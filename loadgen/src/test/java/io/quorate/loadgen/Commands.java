package io.quorate.loadgen;

import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs commands as {@code main} does, against a fake leader with two fake followers. */
public final class Commands implements AutoCloseable {
  public static final String NO_WARMUP = "--warmup-limit=0s";

  public final FakeNode first = FakeNode.follower();
  public final FakeNode second = FakeNode.follower();
  public final FakeNode leader = FakeNode.leader(first, second);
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
    PrintStream printing = new PrintStream(out, true, StandardCharsets.UTF_8);
    CommandContext context = new CommandContext(printing, false, stop, List.of("false"));
    return Main.run(
        arguments.toArray(String[]::new),
        context,
        new PrintStream(err, true, StandardCharsets.UTF_8));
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
