package io.quorate.command;

import java.io.IOException;
import picocli.CommandLine;

/**
 * A command in {@code commands.txt}. Its class has picocli's annotations and a constructor without
 * parameters. The first sentence of its description is its summary in the help.
 */
public interface Subcommand {
  /**
   * Runs the command, and returns its exit status.
   *
   * @throws IOException if the output cannot be written
   */
  int run(Terminal terminal) throws CommandException, IOException, InterruptedException;

  /** Whether the command uses a cluster, and was given {@code --json}. */
  default boolean printsJson() {
    return false;
  }

  /** Called if the command is run through server.jar or as {@code node COMMAND}. */
  default void useServerDefaults() {}

  /** Adjusts the parser or the help, where annotations cannot. */
  default void configure(CommandLine line) {}

  /** Whether this status reports a result, and so needs no message. */
  default boolean isResult(int status) {
    return status == ExitStatus.OK;
  }

  /** The exit status after a failure for which other commands have this one. */
  default int statusOfFailure(int usual) {
    return usual;
  }

  /**
   * The exit status if the output cannot be written.
   *
   * @param brokenPipe whether a reader such as {@code head} has had enough
   */
  default int statusWithoutOutput(boolean brokenPipe) {
    return brokenPipe ? ExitStatus.OK : ExitStatus.FAILED;
  }
}
