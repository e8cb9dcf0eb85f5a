package io.quorate.node.config;

import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A node's variables in a file for systemd: lines of {@code NAME=VALUE}. A value may be quoted, and
 * continues after a backslash at the end of a line. Other lines are ignored.
 */
public final class EnvironmentFile {

  private static final Pattern ASSIGNMENT =
      Pattern.compile("^\\h*(\\w+)\\h*=\\h*([\"']?)(.*?)\\2\\h*$", Pattern.MULTILINE);

  private EnvironmentFile() {}

  /**
   * Reads the variables.
   *
   * @param flag what names the file, for error messages
   */
  public static Map<String, String> read(String flag, Path file) throws UnusableFileException {
    Map<String, String> variables = new HashMap<>();
    ASSIGNMENT
        .matcher(FileText.read(flag, file).replaceAll("\\\\\\R", ""))
        .results()
        .forEach(assignment -> variables.put(assignment.group(1), assignment.group(3)));
    return variables;
  }
}
