package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Jars;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/version} keeps all mentions of the project's version the same. */
final class VersionIT {
  private Shell shell;

  @BeforeEach
  void openShell(@TempDir Path directory) {
    shell = new Shell(directory);
    shell.assumeCloneAnd("python3");
  }

  @Test
  @Tag("smoke")
  void noFileHasAStaleVersion() {
    assertThat(shell.output("python3 \"$CHECKOUT/.ci/version\"")).isEqualTo(Jars.VERSION);
  }

  @Test
  @Tag("soak")
  void oneCommandSetsTheVersionAndEachStaleFileIsFound() {
    shell.output("git clone --quiet \"$CHECKOUT\" .");
    assertThat(shell.output(2, ".ci/version v98.7")).startsWith("usage:");

    String changed = shell.output(".ci/version 98.7.6");

    assertThat(shell.output(".ci/version")).isEqualTo("98.7.6");
    assertThat(shell.output("git diff --numstat typescript/package-lock.json"))
        .as("the package's own two entries change, and no library with the same number")
        .startsWith("2\t2\t");
    String skipped = "':!*/published/*' ':!docs/site/package*.json' ':!*/package-lock.json'";
    assertThat(shell.output("git grep -IFw $VERSION -- " + skipped).lines())
        .as(
            "only the history of releases, and libraries with the same number, keep the old version")
        .allMatch(
            line ->
                line.matches(
                    "CHANGELOG.md:.*|docs/operate/upgrade.md:\\|.*|.*pom.xml: {8,}<version>.*"));
    assertThat(shell.output(1, "git checkout --quiet pom.xml; .ci/version"))
        .startsWith("stale version in")
        .contains(changed.lines().toList());
    assertThat(shell.output(".ci/version $VERSION >/dev/null; git status --short")).isEmpty();
  }
}
