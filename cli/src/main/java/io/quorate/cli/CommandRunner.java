package io.quorate.cli;

import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.UnavailableException;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Parses the arguments of a client command, runs it, and reports any failure in one line. */
final class CommandRunner {
  private static final int USAGE_WIDTH = 100;

  private CommandRunner() {}

  /** Returns the exit status. */
  static int run(String name, ClientCommand command, String[] arguments, Terminal terminal) {
    String typed = terminal.program() + " " + name;
    try {
      int status = parseAndRun(typed, command, arguments, terminal);
      terminal.out().flush();
      return status;
    } catch (CommandLine.ParameterException | IllegalArgumentException invalid) {
      return fail(
          terminal, ExitStatus.BAD_USAGE, invalid.getMessage() + "; see " + typed + " --help");
    } catch (CommandException failure) {
      return fail(terminal, failure.status(), failure.getMessage());
    } catch (QuorateException failure) {
      return fail(
          terminal, ExitStatus.of(failure), failure.getMessage() + advice(failure, terminal));
    } catch (IOException | InterruptedException failure) {
      // As for other programs, it is no error if a reader such as head has had enough.
      String reason = Transport.reason(failure);
      if (reason.equals("Broken pipe") && !(command instanceof BackupCommand)) {
        return ExitStatus.OK;
      }
      // A write is applied before its result is printed.
      int status = command instanceof WriteCommand ? ExitStatus.UNKNOWN_OUTCOME : ExitStatus.FAILED;
      return fail(terminal, status, "the output cannot be written: " + reason);
    }
  }

  private static int parseAndRun(
      String typed, ClientCommand command, String[] arguments, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    CommandLine line =
        new CommandLine(command)
            .setCommandName(typed)
            .setExpandAtFiles(false)
            .setUsageHelpWidth(USAGE_WIDTH);
    Arguments.register(line);
    line.parseArgs(arguments);
    if (command.help) {
      line.usage(
          new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8), CommandLine.Help.Ansi.OFF);
      return ExitStatus.OK;
    }
    List<String> offline =
        command instanceof BackupCommand backup ? backup.offlineArguments(terminal) : List.of();
    if (!offline.isEmpty()) {
      io.quorate.node.Main.main(offline.toArray(String[]::new));
    }
    try (QuorateClient client = command.connect(terminal)) {
      return command.run(client, terminal);
    }
  }

  private static String advice(QuorateException failure, Terminal terminal) {
    return failure instanceof UnavailableException
        ? "; check --url, --ca and --token-file, and that a cluster runs, such as "
            + terminal.program()
            + " cluster"
        : "";
  }

  private static int fail(Terminal terminal, int status, @Nullable String message) {
    try {
      terminal.out().flush();
    } catch (IOException unwritable) {
      // The first failure is the one to report.
    }
    terminal.err().println(String.valueOf(message).replaceAll("\\p{Cntrl}+", " "));
    return status;
  }
}
