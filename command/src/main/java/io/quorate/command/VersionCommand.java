package io.quorate.command;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(description = "Prints the version.")
final class VersionCommand implements Subcommand {
  @Mixin private final JsonOption json = new JsonOption();

  @Override
  public int run(Terminal terminal) throws IOException {
    // Only quorate.jar has this file, which also names the commit.
    boolean hasCommit = getClass().getResource("version.txt") != null;
    String text = hasCommit ? Resources.text(getClass(), "version.txt").strip() : release();
    json.print(terminal, text, out -> out.writeStringField("version", Resources.version()));
    return ExitStatus.OK;
  }

  static String release() {
    return "quorate " + Resources.version();
  }
}
