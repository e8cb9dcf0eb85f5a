package io.quorate.command;

import io.quorate.client.http.Transport;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs the command that the arguments name, and reports any failure in one line. */
public final class CommandRunner {
  private CommandRunner() {}

  /**
   * The entry point of every jar. Exits the JVM with the command's status.
   *
   * @param program what the user has typed, unless a launcher says otherwise
   * @param defaultCommand runs if the arguments name no command
   */
  public static void runAndExit(String program, String defaultCommand, String[] arguments) {
    Supervisor.follow();
    if (defaultCommand.equals("help")) {
      Preloader.start();
    }
    // Registering converters for types that no command uses takes a noticeable time.
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    Map<String, String> variables = new HashMap<>(System.getenv());
    if (variables.getOrDefault(Terminal.PROGRAM_VARIABLE, "").isBlank()) {
      variables.put(Terminal.PROGRAM_VARIABLE, program);
    }
    var out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out));
    var err = new TextPrinter(new FileOutputStream(FileDescriptor.err));
    var terminal = new Terminal(System.in, out, err, variables);
    int status = ExitStatus.FAILED;
    try {
      Subcommand command = parse(defaultCommand, terminal, arguments);
      status = command.statusOfFailure(ExitStatus.FAILED); // stays if the command throws
      status = Supervisor.encode(execute(command, terminal));
    } catch (OutOfMemoryError full) {
      // For the other commands, a node's status would mean "not found".
      if (defaultCommand.equals("node")) {
        status = ExitStatus.JVM_FAILED;
      }
      err.println("out of memory: " + full.getMessage() + "; raise -Xmx in JAVA_TOOL_OPTIONS");
    } catch (RuntimeException | Error bug) {
      bug.printStackTrace(err);
    } finally {
      System.exit(status);
    }
  }

  /** Returns the exit status. */
  public static int run(String defaultCommand, Terminal terminal, String... arguments) {
    return execute(parse(defaultCommand, terminal, arguments), terminal);
  }

  /**
   * The command that the arguments name, ready to run. If they are invalid, running it reports why.
   */
  public static Subcommand parse(String defaultCommand, Terminal terminal, String... arguments) {
    try {
      return select(defaultCommand, terminal, arguments);
    } catch (CommandException invalid) {
      return unused -> {
        throw invalid;
      };
    }
  }

  private static Subcommand select(String defaultCommand, Terminal terminal, String... arguments)
      throws CommandException {
    String first = arguments.length == 0 ? "" : arguments[0];
    if (arguments.length == 1 && (first.equals("-V") || first.equals("--version"))) {
      return new VersionCommand();
    }
    boolean onlyHelps = defaultCommand.equals("help");
    if (onlyHelps && (first.equals("-h") || first.equals("--help"))) {
      first = defaultCommand;
    } else if (onlyHelps && first.startsWith("-")) {
      throw CommandException.badUsage(
          first
              + ": got it before a command; put it after one that "
              + terminal.program()
              + " help lists");
    }
    boolean named = arguments.length > 0 && !first.startsWith("-") && !first.startsWith("@");
    CommandTable.Entry entry = CommandTable.require(named ? first : defaultCommand, terminal);
    String[] rest = Arrays.copyOfRange(arguments, named ? 1 : 0, arguments.length);
    if (entry.isNode() && rest.length == 0) {
      return entry.create(); // without picocli, which takes a tenth of a second to load
    }
    if (entry.isNode() && CommandTable.find(rest[0]) != null) {
      // "node" stands for server.jar, as in "node verify".
      return select(entry.name(), terminal, rest);
    }
    Subcommand command = entry.create();
    if (defaultCommand.equals("node")) {
      command.useServerDefaults();
    }
    return ArgumentParser.parse(entry, command, named, List.of(rest), terminal.program());
  }

  /** Runs a parsed command, and returns the exit status. */
  public static int execute(Subcommand command, Terminal terminal) {
    int status = ExitStatus.OK;
    try {
      status = command.run(terminal);
      terminal.out().flush();
      return status;
    } catch (CommandException failure) {
      status = fail(terminal, command.statusOfFailure(failure.status()), failure.line());
      String code = failure.code();
      if (code != null && command.printsJson()) {
        printCode(terminal, code, failure.line());
      }
      return status;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return fail(
          terminal, command.statusOfFailure(ExitStatus.FAILED), "the command was interrupted");
    } catch (IOException failure) {
      if (status == ExitStatus.OK) {
        status = command.statusWithoutOutput(isBrokenPipe(failure));
      }
      return command.isResult(status)
          ? status
          : fail(terminal, status, "the output cannot be written: " + Transport.reason(failure));
    }
  }

  /**
   * Java reports EPIPE only as text in the system's language, so this provokes one to compare with.
   */
  private static boolean isBrokenPipe(IOException failure) {
    try {
      Pipe pipe = Pipe.open();
      pipe.source().close();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        sink.write(ByteBuffer.allocate(1));
      }
      return false;
    } catch (IOException broken) {
      return Objects.equals(broken.getMessage(), failure.getMessage());
    }
  }

  /** Uses standard error, because scripts take each line of standard output for a result. */
  private static void printCode(Terminal terminal, String code, String line) {
    Terminal.Fields fields =
        json -> {
          json.writeStringField("code", code);
          json.writeStringField("detail", line);
        };
    try {
      Terminal.printJson(fields, terminal.err());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible); // a PrintStream does not throw
    }
  }

  /** Prints a failure as one line, and returns its status. */
  public static int fail(Terminal terminal, int status, String line) {
    try {
      terminal.out().flush();
    } catch (IOException unwritable) {
      // The first failure is the one to report.
    }
    terminal.err().println(line.replaceAll("\\p{Cntrl}+", " "));
    return status;
  }
}
