package io.quorate.command;

import java.io.IOException;
import java.util.Objects;
import picocli.CommandLine.Command;

@Command(description = "Prints the version.")
final class VersionCommand implements Subcommand {
  @Override
  public int run(Terminal terminal) throws IOException {
    // Only quorate.jar has this file, which also names the commit.
    boolean hasCommit = getClass().getResource("version.txt") != null;
    terminal.println(hasCommit ? Resources.text(getClass(), "version.txt").strip() : release());
    return ExitStatus.OK;
  }

  static String release() {
    String version = VersionCommand.class.getPackage().getImplementationVersion();
    return "quorate " + Objects.requireNonNullElse(version, "unpackaged");
  }
}
