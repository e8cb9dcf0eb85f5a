package io.quorate.it.deployment;

import io.quorate.it.support.util.Command;
import java.nio.file.Path;

/** The image and the Kubernetes files of the last release. */
final class LastRelease {

  /** Built from that release's Dockerfile before the tests run. */
  static final String IMAGE = System.getProperty("quorate.image.released", "quorate:2.0");

  private static final String COMMIT = "d855330";

  private LastRelease() {}

  /** Writes the release's folder {@code kubernetes} into a directory, and returns that folder. */
  static Path kubernetesFiles(Path directory) {
    String archive = directory.resolve("released.tar").toString();
    Command.output(
        new ProcessBuilder(
            "git", "-C", "..", "archive", "--output=" + archive, COMMIT, "kubernetes"));
    Command.output(new ProcessBuilder("tar", "-xf", archive, "-C", directory.toString()));
    return directory.resolve("kubernetes");
  }
}
