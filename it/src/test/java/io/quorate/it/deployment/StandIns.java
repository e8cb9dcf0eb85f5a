package io.quorate.it.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Scripts that take the place of programs which would need containers or other machines. */
final class StandIns {

  private static final Path SCRIPTS = Path.of("src/test/resources/stand-ins");

  private StandIns() {}

  /** Copies the scripts to a folder on the PATH. */
  static void install(Path folder, String... programs) throws IOException {
    for (String program : programs) {
      Path copy = Files.copy(SCRIPTS.resolve(program), folder.resolve(program));
      Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
    }
  }
}
