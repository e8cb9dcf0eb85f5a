package io.quorate.it.support.process;

import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.opentest4j.TestAbortedException;

/** Builds a library for {@code LD_PRELOAD} from a C file among the test resources. */
public final class PreloadedLibrary {

  private PreloadedLibrary() {}

  /**
   * Compiles {@code NAME.c} to {@code NAME.so} in the directory, and returns its absolute path.
   * Skips the test unless it runs on Linux with a C compiler.
   */
  public static Path build(String name, Path directory) {
    boolean linux = System.getProperty("os.name").equals("Linux");
    if (!linux || !Command.succeeds(new ProcessBuilder("cc", "--version"))) {
      String line =
          "the test that preloads " + name + " is skipped: it needs Linux and a C compiler";
      System.out.println(line);
      throw new TestAbortedException(line);
    }
    Path source = directory.resolve(name + ".c").toAbsolutePath();
    Path library = source.resolveSibling(name + ".so");
    try (InputStream text = PreloadedLibrary.class.getResourceAsStream("/" + name + ".c")) {
      Files.write(source, Objects.requireNonNull(text).readAllBytes());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Command.output(
        new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString()));
    return library;
  }
}
