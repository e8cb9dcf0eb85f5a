package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The nightly workflow splits the profile {@code soak} into jobs. */
final class NightlyWorkflowTest {
  private static final int SEEDS_PER_JOB = 5_000;

  @Test
  void jobsAddUpToTheProfile() throws IOException {
    String workflow = Files.readString(Path.of("../.github/workflows/soak.yml"));
    String pom = Files.readString(Path.of("../pom.xml"));
    String profile = pom.split("<id>soak</id>", 2)[1].split("</profile>", 2)[0];
    List<MatchResult> counts =
        Pattern.compile("<(quorate\\.\\w+)>(\\w+)<").matcher(profile).results().toList();

    assertThat(counts).isNotEmpty();
    for (MatchResult count : counts) {
      if (count.group(1).equals("quorate.seeds")) {
        int last = Integer.parseInt(count.group(2));
        List<Integer> firstSeeds =
            IntStream.iterate(1, seed -> seed <= last, seed -> seed + SEEDS_PER_JOB)
                .boxed()
                .toList();
        assertThat(workflow).contains("first: " + firstSeeds, "-Dquorate.seeds=" + SEEDS_PER_JOB);
      } else {
        assertThat(workflow.split("\\s+", -1))
            .contains("-D" + count.group(1) + "=" + count.group(2));
      }
    }
  }
}
