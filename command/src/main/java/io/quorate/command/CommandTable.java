package io.quorate.command;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Reads {@code commands.txt}, which describes its own format. Loads a command's class only on
 * demand.
 */
final class CommandTable {
  record Entry(String heading, String name, String module, String profile, String className) {
    /** Whether this jar has the command. */
    boolean isAvailable() {
      return Entry.class.getClassLoader().getResource(className.replace('.', '/').concat(".class"))
          != null;
    }

    boolean isNode() {
      return profile.equals("node");
    }

    Subcommand create() {
      try {
        var constructor =
            Class.forName(className).asSubclass(Subcommand.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
      } catch (ReflectiveOperationException broken) {
        throw new LinkageError(className, broken);
      }
    }
  }

  private static final List<Entry> ENTRIES = read();

  private CommandTable() {}

  private static List<Entry> read() {
    List<Entry> entries = new ArrayList<>();
    String heading = "";
    for (String line : Resources.text(CommandTable.class, "commands.txt").strip().split("\n", -1)) {
      if (line.startsWith("[")) {
        heading = line.substring(1, line.indexOf(']'));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        String[] fields = line.strip().split(" ", -1);
        entries.add(new Entry(heading, fields[0], fields[1], fields[2], fields[3]));
      }
    }
    return List.copyOf(entries);
  }

  static List<Entry> available() {
    return ENTRIES.stream().filter(Entry::isAvailable).toList();
  }

  static @Nullable Entry find(String name) {
    for (Entry entry : ENTRIES) {
      if (entry.name().equals(name)) {
        return entry;
      }
    }
    return null;
  }

  /** The command with this name, which this jar must have. */
  static Entry require(String name, Terminal terminal) throws CommandException {
    Entry entry = find(name);
    if (entry != null && entry.isAvailable()) {
      return entry;
    }
    String cause =
        entry == null
            ? "unknown command \"" + name + "\"" + ArgumentParser.suggestion(names(), name)
            : name + " is not in this jar, but ./quorate in a checkout runs it";
    throw CommandException.badUsage(
        "quorate: " + cause + "; " + terminal.program() + " help lists the commands");
  }

  /** The commands without their options, so that none has to be loaded. */
  private static CommandLine names() {
    CommandSpec root = CommandSpec.create();
    ENTRIES.forEach(entry -> root.addSubcommand(entry.name(), CommandSpec.create()));
    return new CommandLine(root);
  }
}
