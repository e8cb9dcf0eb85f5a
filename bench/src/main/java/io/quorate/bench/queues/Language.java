package io.quorate.bench.queues;

import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The clients that are measured. Both builds run this build's driver with their own client. */
enum Language {
  JAVA("Java"),
  PYTHON("Python");

  private final String title;

  Language(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /**
   * The command that starts the driver.
   *
   * @param sources this build's checkout
   */
  List<String> command(Checkout measured, Path sources, Path scratch, String url)
      throws CommandException {
    return switch (this) {
      case JAVA ->
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx1g",
              "-Xlog:disable",
              "-cp",
              measured.javaClient() + File.pathSeparator + copyDriver(scratch),
              QueueDriver.class.getName(),
              url);
      case PYTHON ->
          List.of(
              "env",
              "PYTHONPATH=" + measured.pythonClient(),
              Tool.PYTHON.path(),
              sources.resolve("python/tests/queue_driver.py").toString(),
              url);
    };
  }

  /** Returns a class path with the driver alone, because the bench's jar also contains a client. */
  private static Path copyDriver(Path scratch) throws CommandException {
    String name = QueueDriver.class.getName().replace('.', '/') + ".class";
    try (InputStream code = QueueDriver.class.getResourceAsStream("/" + name)) {
      Path classes = Files.createTempDirectory(scratch, "driver-");
      Path copy = classes.resolve(name);
      Files.createDirectories(Objects.requireNonNull(copy.getParent()));
      Files.copy(Objects.requireNonNull(code), copy);
      return classes;
    } catch (IOException failed) {
      throw CommandException.failed("cannot write to " + scratch + ": " + failed);
    }
  }
}
