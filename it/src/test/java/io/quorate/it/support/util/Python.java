package io.quorate.it.support.util;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.client.Access;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs Python programs that use the client in this checkout. */
public final class Python {
  public static final Path PROJECT = Path.of("../python").toAbsolutePath().normalize();

  private Python() {}

  /** Prepares {@code python3} with access to the nodes. Skips the test if there is none. */
  public static ProcessBuilder command(String... arguments) {
    assumeTrue(
        Command.succeeds(new ProcessBuilder("python3", "--version")), "python3 is not installed");
    List<String> command = new ArrayList<>(List.of("python3", "-B"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(PROJECT.toFile());
    builder.environment().put("PYTHONPATH", PROJECT.resolve("src").toString());
    builder.environment().putAll(Access.commandEnvironment());
    return builder;
  }
}
