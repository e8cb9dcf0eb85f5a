package io.quorate.it.cli;

import io.quorate.it.support.client.Access;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The archive, unpacked outside the checkout in a path with spaces, and linked from a folder on
 * PATH.
 */
public final class Installation {
  static final Path ARCHIVES = Path.of("../cli/target").toAbsolutePath();
  static final String NAME = "quorate-" + Jars.VERSION;

  private final Path directory;
  private final Path home;
  private final Map<String, String> variables = new HashMap<>(Access.commandEnvironment());

  /** Its commands get no class cache, whose training takes longer than most tests. */
  public Installation(Path directory) throws IOException {
    this(directory, /* trainsCommands= */ false);
  }

  Installation(Path directory, boolean trainsCommands) throws IOException {
    this.directory = directory;
    Path unpacked = Files.createDirectory(directory.resolve("my programs"));
    Command.output(
        new ProcessBuilder(
            "tar",
            "-xzf",
            ARCHIVES.resolve(NAME + ".tar.gz").toString(),
            "-C",
            unpacked.toString()));
    home = unpacked.resolve(NAME);
    if (!trainsCommands) {
      Files.writeString(home.resolve("lib/train-commands"), "");
    }
    Path bin = Files.createDirectory(directory.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("quorate"), home.resolve("bin/quorate"));
    variables.put("PATH", bin + ":" + System.getenv("PATH"));
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("LC_ALL", "C");
  }

  public Path home() {
    return home;
  }

  public void set(String variable, String value) {
    variables.put(variable, value);
  }

  /** A shell script that can call {@code quorate}. Standard error is merged into its output. */
  public ProcessBuilder script(String text) {
    return Jars.builder(List.of("bash", "-c", text), variables)
        .directory(directory.toFile())
        .redirectErrorStream(true);
  }

  String output(String script) {
    return Command.output(script(script));
  }

  int status(String script) {
    return Command.run(script(script)).status();
  }
}
