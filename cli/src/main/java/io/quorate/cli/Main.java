package io.quorate.cli;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/**
 * Runs the command that the first argument names. Loads only that command, so that it starts
 * quickly.
 */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) throws IOException {
    // Registering converters for types that no command uses takes a noticeable time.
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    String name = arguments.length == 0 ? "help" : arguments[0];
    String[] rest = Arrays.copyOfRange(arguments, Math.min(1, arguments.length), arguments.length);
    switch (name) {
      case "node" -> io.quorate.node.Main.main(rest);
      case "promote", "switchover", "members", "verify", "restore", "token" ->
          io.quorate.node.Main.main(arguments);
      case "sweep", "choose", "compare", "drive", "cluster", "play", "delays" ->
          io.quorate.loadgen.Main.main(arguments);
      default -> {
        var out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out));
        var err =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        System.exit(run(name, rest, new Terminal(System.in, out, err, System.getenv())));
      }
    }
  }

  static int run(String name, String[] arguments, Terminal terminal) throws IOException {
    ClientCommand command =
        switch (name) {
          case "put" -> new PutCommand();
          case "get" -> new GetCommand();
          case "delete" -> new DeleteCommand();
          case "list" -> new ListCommand();
          case "watch" -> new WatchCommand();
          case "incr" -> new IncrCommand();
          case "lock" -> new LockCommand();
          case "status" -> new StatusCommand();
          case "backup" -> new BackupCommand();
          default -> null;
        };
    if (command != null) {
      return CommandRunner.run(name, command, arguments, terminal);
    }
    switch (name) {
      case "help", "-h", "--help" ->
          terminal.println(
              "usage: " + terminal.program() + " COMMAND [FLAGS]\n\n" + resource("commands.txt"));
      case "version", "-V", "--version" -> terminal.println(resource("version.txt"));
      default -> {
        terminal
            .err()
            .println(
                "quorate: unknown command \""
                    + Formats.escaped(name)
                    + "\"; "
                    + terminal.program()
                    + " help lists the commands");
        return ExitStatus.BAD_USAGE;
      }
    }
    terminal.out().flush();
    return ExitStatus.OK;
  }

  private static String resource(String name) throws IOException {
    try (InputStream text = Objects.requireNonNull(Main.class.getResourceAsStream(name))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
    }
  }
}
