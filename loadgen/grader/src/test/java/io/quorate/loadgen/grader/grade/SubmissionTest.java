package io.quorate.loadgen.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SubmissionTest {
  /** The name is in Latin-1, as from an old archive. Other systems refuse such a name. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void fileWhoseNameTheLocaleCannotDecodeCountsLikeAnyOther(@TempDir Path folder) throws Exception {
    var store = new Submission("ann", folder, folder.resolveSibling("results"));
    var append =
        new ProcessBuilder("sh", "-c", "echo more >>\"$(printf 'r\\351sum\\351')\"")
            .directory(folder.toFile());

    assertThat(append.start().waitFor()).isZero();
    String before = store.fingerprint();
    assertThat(append.start().waitFor()).isZero();

    assertThat(store.fingerprint()).isNotEqualTo(before);
    assertThat(store.composeSource()).isEmpty();
  }
}
