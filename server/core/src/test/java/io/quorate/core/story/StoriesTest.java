package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays each story and compares the output with its file. {@code -Dquorate.stories=rewrite}
 * writes the output to the files instead.
 */
final class StoriesTest {

  private static final Path FOLDER =
      Path.of(System.getProperty("basedir", "."), "src/test/resources/io/quorate/core/story");

  @TestFactory
  List<DynamicTest> stories() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(file -> file.getFileName().toString())
          .sorted()
          .map(name -> DynamicTest.dynamicTest(name, () -> replay(name)))
          .toList();
    }
  }

  /** {@code RareMutantsTest} also calls this, by reflection. */
  private static void replay(String name) throws Exception {
    Path file = FOLDER.resolve(name);
    List<String> script = Files.readAllLines(file);
    List<String> actual = Story.replay(script);
    if (System.getProperty("quorate.stories", "").equals("rewrite")) {
      Files.writeString(file, String.join("\n", actual) + "\n");
      return;
    }
    for (int line = 0; line < Math.min(script.size(), actual.size()); line++) {
      assertThat(actual.get(line))
          .as("%s, line %d", file.getFileName(), line + 1)
          .isEqualTo(script.get(line));
    }
    assertThat(actual).hasSameSizeAs(script);
  }
}
