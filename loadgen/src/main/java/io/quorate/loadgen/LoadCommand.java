package io.quorate.loadgen;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.quorate.command.CommandException;
import io.quorate.command.CommandRunner;
import io.quorate.command.Screen;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * A command that may generate load and start nodes. After Ctrl-C, the JVM waits for it to clean up.
 */
public abstract class LoadCommand implements Subcommand {
  @Spec private CommandSpec spec = CommandSpec.create();

  private @Nullable CommandContext context;

  /** Does the command's work, and returns its exit status. */
  protected abstract int call(Terminal terminal) throws CommandException, IOException;

  @Override
  public final int run(Terminal terminal) throws IOException {
    // The logging backend on the class path is the server's, and may be set to log everything.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    StopSignal stop = StopSignal.onShutdown();
    try {
      return run(terminal, stop, NodeCommand.of(NodeCommand.NODE_MAIN));
    } catch (CommandException failure) {
      // After Ctrl-C, the JVM would halt before the runner could report the failure.
      return CommandRunner.fail(terminal, failure.status(), failure.line());
    } finally {
      stop.finished();
    }
  }

  /** Runs with the caller's stop signal, and its command for starting a node. */
  public final int run(Terminal terminal, StopSignal stop, List<String> nodeCommand)
      throws CommandException, IOException {
    // With --json, standard output has nothing else.
    boolean json = spec.commandLine().getParseResult().matchedOptionValue("--json", false);
    context =
        new CommandContext(
            json ? terminal.err() : terminal.printer(),
            !json && Screen.isAttached(),
            stop,
            nodeCommand);
    return call(terminal);
  }

  protected final CommandContext context() {
    return Objects.requireNonNull(context);
  }

  /** What the user has typed to run this command. */
  protected final List<String> commandLine(Terminal terminal) {
    String name = spec.name().substring(terminal.program().length()).strip();
    List<String> words = new ArrayList<>(List.of(terminal.program()));
    if (!name.isEmpty()) {
      words.add(name);
    }
    words.addAll(spec.commandLine().getParseResult().originalArgs());
    return words;
  }
}
