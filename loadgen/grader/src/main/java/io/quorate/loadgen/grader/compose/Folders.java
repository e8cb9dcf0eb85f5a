package io.quorate.loadgen.grader.compose;

import java.io.IOException;
import java.nio.file.Path;

/** The paths and names of students' folders. */
public final class Folders {
  private static final String GENERIC =
      "(?i)(pr)?[ _.-]*(lab(s|orator\\w*)?|hw|assignment|src|app|docker|)[ _.-]*\\d{0,2}";

  private Folders() {}

  /** The last step of the path that tells students apart: ann/lab4 is ann. */
  public static String name(Path folder) {
    String name = "store";
    for (Path step : folder.toAbsolutePath().normalize()) {
      if (!step.toString().matches(GENERIC)) {
        name = step.toString();
      }
    }
    return name;
  }

  /** The path without symbolic links, even if its last steps do not exist. */
  public static Path real(Path path) throws IOException {
    return path.toFile().getCanonicalFile().toPath();
  }
}
