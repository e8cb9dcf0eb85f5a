package io.quorate.it.support.container;

import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * The image of a node, built once per run of the tests from the shipped Dockerfile. The jar just
 * built replaces its build stage, and all other stages stay as they are.
 */
public final class NodeImage {

  private static final Path DOCKERFILE = Path.of("..", "Dockerfile");
  private static final String ARCHIVE = "cli/src/main/archive";
  private static final String TARGET = "node";
  private static final Pattern STAGE = Pattern.compile("(?i)FROM\\s+\\S.*");
  private static final Pattern BUILD_STAGE = Pattern.compile("(?i)FROM\\s+\\S+\\s+AS\\s+build\\s*");

  /** Holder that builds the image on first use. */
  private static final class Built {
    static final String NAME = build();
  }

  private NodeImage() {}

  /** The name of the image, which is built on first use. */
  public static String name() {
    return Built.NAME;
  }

  private static String build() {
    String name = "quorate-it:" + ContainerEngine.RUN;
    if (ContainerEngine.SHARES_IMAGE && exists(name)) {
      return name;
    }
    String shipped = Unchecked.get(() -> Files.readString(DOCKERFILE));
    String dockerfile = withJarsInPlaceOfTheBuildStage(shipped, label());
    ImageFromDockerfile image =
        new ImageFromDockerfile(name, false)
            .withFileFromString("Dockerfile", dockerfile)
            .withFileFromPath("docker", DOCKERFILE.resolveSibling("docker"))
            .withFileFromPath(ARCHIVE, DOCKERFILE.resolveSibling(ARCHIVE))
            .withFileFromPath("quorate.jar", DOCKERFILE.resolveSibling("cli/target/quorate.jar"))
            .withTarget(TARGET)
            .withBuildImageCmdModifier(build -> build.withForcerm(true));
    return ContainerEngine.create(image::get);
  }

  private static boolean exists(String name) {
    return !ContainerEngine.client().listImagesCmd().withReferenceFilter(name).exec().isEmpty();
  }

  /** Labels each stage, so that what it leaves behind can be found and removed. */
  private static String label() {
    StringBuilder label = new StringBuilder("LABEL");
    ContainerEngine.LABELS.forEach(
        (key, value) -> label.append(' ').append(key).append('=').append(value));
    return label.toString();
  }

  /**
   * Replaces the build stage by the jars. Lines before it stay: later stages may use their
   * arguments.
   *
   * @param label instruction to begin each stage with
   */
  static String withJarsInPlaceOfTheBuildStage(String dockerfile, String label) {
    List<String> lines = new ArrayList<>();
    int stages = 0;
    for (String line : dockerfile.lines().toList()) {
      boolean opensStage = STAGE.matcher(line).matches();
      if (opensStage && stages++ == 0) {
        if (!BUILD_STAGE.matcher(line).matches()) {
          throw new AssertionError("the first stage of the Dockerfile is not the build: " + line);
        }
        lines.addAll(
            List.of(
                "FROM scratch AS build", label, "COPY quorate.jar /build/cli/target/quorate.jar"));
      } else if (opensStage) {
        lines.add(line);
        lines.add(label);
      } else if (stages != 1) {
        lines.add(line);
      }
    }
    return String.join("\n", lines) + "\n";
  }
}
