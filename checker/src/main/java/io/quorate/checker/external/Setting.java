package io.quorate.checker.external;

import io.quorate.command.CommandException;
import java.nio.file.Path;

/** One line of a target file. */
record Setting(Path file, int line, String name, String value) {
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
