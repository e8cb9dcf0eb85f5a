package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs that were written for the last release still compile and link. The baseline is what
 * {@code javap -protected} prints for that release's jar, which no repository has. To replace it,
 * run this test with {@code -Dquorate.api=JAR}.
 */
final class ReleasedApiTest {
  private static final Path BASELINE = Path.of("src/test/resources/released-api.txt");

  @Test
  void releasedApiIsIntact() throws Exception {
    String released = System.getProperty("quorate.api");
    if (released != null) {
      try (var jar = FileSystems.newFileSystem(Path.of(released))) {
        Files.write(BASELINE, describe(released, jar.getPath("/")));
      }
    }
    Path classes =
        Path.of(QuorateClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    assertThat(breaks(Files.readAllLines(BASELINE), describe(classes.toString(), classes)))
        .isEmpty();
  }

  @Test
  void removedMembersAndNewAbstractMethodsAreBreaks() {
    List<String> old = List.of("A: public interface A", "A: public abstract void a();");
    assertThat(
            breaks(
                old,
                List.of(
                    old.get(0),
                    "A: public abstract void b();",
                    "A: public default void c();",
                    "B: public abstract void d();")))
        .containsExactly(
            "gone: A: public abstract void a();",
            "must be implemented: A: public abstract void b();");
  }

  private static List<String> breaks(List<String> released, List<String> current) {
    List<String> types = released.stream().map(ReleasedApiTest::typeOf).distinct().toList();
    Stream<String> gone = released.stream().filter(line -> !current.contains(line));
    Stream<String> required =
        current.stream()
            .filter(
                line ->
                    line.contains(" abstract ")
                        && !released.contains(line)
                        && types.contains(typeOf(line)));
    return Stream.concat(gone.map("gone: "::concat), required.map("must be implemented: "::concat))
        .toList();
  }

  private static String typeOf(String line) {
    return line.substring(0, line.indexOf(':'));
  }

  /** A line for each public type, and for each of its members. */
  private static List<String> describe(String classPath, Path root) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-protected", "-cp", classPath));
    try (Stream<Path> files = Files.walk(root)) {
      files
          .map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
          .filter(name -> name.matches("io/quorate/client/((http|cluster)/)?[A-Z][^/]*[.]class"))
          .forEach(name -> arguments.add(name.replace(".class", "")));
    }
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed, true);
    assertThat(
            ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(out, out, arguments.toArray(String[]::new)))
        .as("%s", printed)
        .isZero();
    Set<String> lines = new TreeSet<>();
    Set<String> visible = new HashSet<>();
    String type = "";
    for (String line :
        printed
            .toString()
            .replace('/', '.') // older versions of javap print some exceptions with slashes
            .replace("io.quorate.client.", "")
            .replace(" synchronized", "")
            .lines()
            .toList()) {
      if (line.endsWith("{")) {
        type = line.replaceFirst(".*?(class|interface) ([\\w.$]+).*", "$2");
        if (line.startsWith("public")) {
          visible.add(type);
        }
      }
      if (line.endsWith("{") || line.endsWith(";")) {
        lines.add(type + ": " + line.replace(" {", "").strip());
      }
    }
    return lines.stream().filter(line -> isVisible(typeOf(line), visible)).toList();
  }

  private static boolean isVisible(String type, Set<String> publicTypes) {
    int nested = type.lastIndexOf('$');
    return publicTypes.contains(type)
        && (nested < 0 || isVisible(type.substring(0, nested), publicTypes));
  }
}
