package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each released file has the licences and notices of the libraries that it bundles. */
final class LicencesIT {
  private static final String IN_JAR = "META-INF/third-party/";
  private static final Path CLIENT = Path.of("../client/target/client-" + Jars.VERSION + ".jar");
  private static final Path TESTKIT = Path.of("../testkit/target/testkit-" + Jars.VERSION + ".jar");
  private static final Path CLI = Path.of("../cli/target/quorate.jar");

  static List<Path> jars() {
    return List.of(CLIENT, TESTKIT, Jars.SERVER, Jars.LOADGEN, CLI);
  }

  @ParameterizedTest
  @MethodSource("jars")
  void jarHasTheTextsOfItsLibraries(Path jar) throws IOException {
    assertThat(missing(jar, IN_JAR, BundledLibraries.legalTexts(jar)))
        .as("texts to copy to third-party/GROUP, and to list in the resources of the module")
        .isEmpty();
  }

  @Test
  void archiveHasTheTextsBesideItsJar() throws IOException {
    String name = "quorate-" + Jars.VERSION;
    Map<String, String> texts = BundledLibraries.legalTexts(CLI.resolveSibling(name + ".zip"));

    assertThat(missing(CLI, name + "/third-party/", texts)).isEmpty();
  }

  @Test
  void missingLicenceAndOutdatedNoticeAreFound() throws IOException {
    Map<String, String> texts = BundledLibraries.legalTexts(CLIENT);
    texts.remove(IN_JAR + "io.netty/LICENSE");
    texts.put(IN_JAR + "com.fasterxml.jackson.core/NOTICE", "outdated");

    assertThat(missing(CLIENT, IN_JAR, texts))
        .anyMatch(line -> line.startsWith("the licence of netty-common"))
        .anyMatch(line -> line.startsWith("META-INF/NOTICE of jackson-core"));
  }

  /** A library needs the LICENSE of its group, and each text that its own jar has. */
  private static List<String> missing(Path jar, String folder, Map<String, String> texts)
      throws IOException {
    List<String> licensedGroups =
        texts.keySet().stream()
            .filter(name -> name.startsWith(folder) && name.endsWith("/LICENSE"))
            .map(name -> name.substring(folder.length(), name.lastIndexOf('/')).replace('.', '/'))
            .toList();
    List<String> missing = new ArrayList<>();
    for (Path library : BundledLibraries.of(jar)) {
      Path group = library.resolveSibling("../..").normalize(); // GROUP/ARTIFACT/VERSION/JAR
      if (licensedGroups.stream().noneMatch(group::endsWith)) {
        missing.add("the licence of " + library.getFileName());
      }
      for (Map.Entry<String, String> own : BundledLibraries.legalTexts(library).entrySet()) {
        if (texts.values().stream().noneMatch(text -> text.contains(own.getValue()))) {
          missing.add(own.getKey() + " of " + library.getFileName());
        }
      }
    }
    return missing;
  }
}
