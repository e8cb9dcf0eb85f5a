package io.quorate.loadgen.grader.grade;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Shortens the grader's absolute paths in a text that a student gets. */
public final class ReportPaths {
  private final Map<String, String> names = new HashMap<>();
  private final Pattern longest;

  public ReportPaths(Submission store, Map<String, String> environment) {
    addWithParents(store.results(), "RESULTS");
    add(DockerVariables.home(environment), "~");
    addWithParents(store.folder(), String.valueOf(store.folder().getFileName()));
    longest =
        Pattern.compile(
            names.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.])(?:", ")(?![\\p{L}\\p{N}_-])")));
  }

  private void addWithParents(Path path, String name) {
    add(path, name);
    Path parent = path.getParent();
    // A top folder such as /var is no secret, and also starts paths that the student has written.
    if (parent != null && parent.getNameCount() > 1 && !"~".equals(names.get(parent.toString()))) {
      addWithParents(parent, name + "/..");
    }
  }

  private void add(Path path, String name) {
    if (path.isAbsolute() && path.getNameCount() > 0) {
      names.put(path.toString(), name);
      names.put(path.toString().replace("$", "$$"), name); // as Compose prints it
    }
  }

  public String shorten(String text) {
    return longest
        .matcher(text)
        .replaceAll(
            path -> Matcher.quoteReplacement(Objects.requireNonNull(names.get(path.group()))));
  }
}
