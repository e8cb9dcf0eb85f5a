package io.quorate.it.upgrade;

import io.quorate.it.support.util.Unchecked;
import io.quorate.it.upgrade.Releases.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tests of releases that must fail today, because they demand a wrong result, or imitate or
 * provide for a node that is no longer supported. An entry has two lines. Empty lines and those
 * that begin with # are ignored.
 *
 * <pre>
 * V2_0 | the suite | the test
 *   Wrong result: what the release did.
 * V2_0 | the suite | another test
 *   Unsupported node: what sets it apart from a real node of the release.
 * </pre>
 */
final class AcceptedDifferences {
  static final Path FILE = Path.of("accepted-differences.txt");

  private static final List<String> REASONS = List.of("  Wrong result: ", "  Unsupported node: ");

  private record Entry(Release release, String suite, String test) {}

  private final List<Entry> entries = new ArrayList<>();

  AcceptedDifferences(String text) {
    List<String> lines =
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    for (int index = 0; index < lines.size(); index += 2) {
      String[] fields = lines.get(index).split(" \\| ", 3);
      boolean hasReason =
          index + 1 < lines.size() && REASONS.stream().anyMatch(lines.get(index + 1)::startsWith);
      if (fields.length < 3 || !hasReason) {
        throw new IllegalArgumentException(
            "give a release, a suite, a test, and the wrong result or the unsupported node: "
                + lines.get(index));
      }
      entries.add(new Entry(Release.valueOf(fields[0]), fields[1], fields[2]));
    }
  }

  static AcceptedDifferences read() {
    return new AcceptedDifferences(Unchecked.get(() -> Files.readString(FILE)));
  }

  Set<String> tests(Release release, String suite) {
    return entries.stream()
        .filter(entry -> entry.release() == release && entry.suite().equals(suite))
        .map(Entry::test)
        .collect(Collectors.toSet());
  }
}
