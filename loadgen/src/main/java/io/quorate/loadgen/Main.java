package io.quorate.loadgen;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.load.ProgressLine;
import java.io.PrintStream;
import picocli.CommandLine;

/** The load generator. Runs a sweep unless another command is given. */
public final class Main {
  private Main() {}

  /** Runs a command and exits the JVM with its status. */
  public static void main(String[] args) {
    // The logging backend on the class path is the server's, and may be set to log everything.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    StopSignal stop = StopSignal.onShutdown();
    CommandContext context =
        new CommandContext(
            System.out, ProgressLine.onTerminal(), stop, NodeCommand.of(NodeCommand.NODE_MAIN));
    int status = CommandException.FAILED;
    try {
      status = run(args, context, System.err);
    } finally {
      System.out.flush();
      stop.finished();
    }
    System.exit(status);
  }

  /** Runs a command and returns its exit status. Prints an error as one line on {@code err}. */
  static int run(String[] args, CommandContext context, PrintStream err) {
    CommandLine commands =
        new CommandLine(new SweepCommand(context))
            .setCommandName(Invocation.of("loadgen.jar"))
            .addSubcommand("sweep", new SweepCommand(context))
            .addSubcommand("compare", new CompareCommand(context))
            .addSubcommand("choose", new ChooseCommand(context))
            .addSubcommand("drive", new DriveCommand(context))
            .addSubcommand("cluster", new ClusterCommand(context))
            .addSubcommand("play", new PlayCommand(context))
            .addSubcommand("delays", new DelaysCommand(context));
    return CommandRunner.run(commands, args, context.out(), err);
  }
}
