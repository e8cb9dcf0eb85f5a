package io.quorate.bench;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.quorate.loadgen.CommandRunner;
import io.quorate.loadgen.NodeCommand;
import io.quorate.loadgen.TypedCommand;
import io.quorate.loadgen.client.Refusal;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.client.Surroundings;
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
    Surroundings context =
        new Surroundings(System.out, false, stop, NodeCommand.of(NodeCommand.NODE_MAIN));
    int status = Refusal.FAILED;
    try {
      status = run(args, context, System.err);
    } finally {
      System.out.flush();
      stop.ended();
    }
    System.exit(status);
  }

  /** Runs the command and returns its exit status. Prints an error as one line. */
  static int run(String[] args, Surroundings context, PrintStream err) {
    CommandLine command =
        new CommandLine(new BenchCommand(context))
            .setCommandName(TypedCommand.of("bench.jar"));
    return CommandRunner.run(command, args, context.out(), err);
  }
}
