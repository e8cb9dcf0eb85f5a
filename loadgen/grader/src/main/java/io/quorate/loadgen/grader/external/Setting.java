package io.quorate.loadgen.grader.external;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.List;

/**
 * One line of a target file.
 *
 * @param derived whether {@code grade} has written the file, so that an edit would be lost
 */
record Setting(Path file, int line, String name, String value, boolean derived) {
  Setting(Path file, int line, String name, String value) {
    this(file, line, name, value, false);
  }

  /** A further line for the message of a failure that this setting may have caused. */
  String advice() {
    if (!derived) {
      return "\n  check " + this;
    }
    return List.of("leader", "quorum.command", "follower.stop", "follower.start").contains(name)
        ? "\nLook for the cause in store.log and commands.log."
        : "\nIf this line is wrong, put the right one into " + Corrections.PLACE + ": " + text();
  }

  CommandException invalid(String expected) {
    return CommandException.flag(place() + ": " + name, value, expected);
  }

  String place() {
    return file + ":" + line;
  }

  /** The value without the quotes that may enclose it. */
  String unquoted() {
    return value.replaceFirst("^([\"'])(.*)\\1$", "$2");
  }

  String text() {
    return name + " = " + value;
  }

  @Override
  public String toString() {
    return place() + ": " + text();
  }
}
