package io.quorate.bench;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.quorate.loadgen.CommandRunner;
import io.quorate.loadgen.Invocation;
import io.quorate.loadgen.NodeCommand;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.StopSignal;
import java.io.PrintStream;
import picocli.CommandLine;

/** The benchmark program. */
public final class Main {
  private Main() {}

  /** Runs the benchmark and exits the JVM with its status. */
  public static void main(String[] args) {
    // The logging backend on the class path is the server's, and may be set to log everything.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    StopSignal stop = StopSignal.onShutdown();
    CommandContext context =
        new CommandContext(System.out, false, stop, NodeCommand.of(NodeCommand.NODE_MAIN));
    int status = CommandException.FAILED;
    try {
      status = run(args, context, System.err);
    } finally {
      System.out.flush();
      stop.finished();
    }
    System.exit(status);
  }

  /** Runs the command and returns its exit status. Prints an error as one line. */
  static int run(String[] args, CommandContext context, PrintStream err) {
    CommandLine command =
        new CommandLine(new BenchCommand(context)).setCommandName(Invocation.of("bench.jar"));
    return CommandRunner.run(command, args, context.out(), err);
  }
}
