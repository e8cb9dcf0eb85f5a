package io.quorate.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PinnedSeedsTest {

  private static final String PINS = "900 a fault\n3 a deleted fault\n";

  private final List<String> warnings = new ArrayList<>();

  @Test
  void pinIsTriedFirstAndAStaleOneIsReplacedBySearch(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("pins.txt"), PINS);
    PinnedSeeds pins = new PinnedSeeds(file, List.of("a fault"), false, warnings::add);

    assertThat(pins.find("a fault", 10, seed -> seed > 5)).hasValue(900);
    assertThat(pins.find("a fault", 10, seed -> seed == 7)).hasValue(7);
    assertThat(pins.find("a fault", 10, seed -> seed == 11)).isEmpty();
    assertThat(file).hasContent(PINS);
    assertThat(warnings)
        .containsExactly("stale pin (-Dquorate.pins=rewrite saves seed 7): a fault");
  }

  @Test
  void rewriteSavesNewSeedsAndDropsUnknownNames(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("pins.txt"), PINS);

    new PinnedSeeds(file, List.of("a fault"), true, warnings::add)
        .find("a fault", 10, seed -> seed == 7);

    assertThat(file).hasContent("7 a fault");
  }

  @Test
  void variantsOfAStalePinAreTriedBeforeOtherSeeds(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("pins.txt"), PINS);
    PinnedSeeds pins = new PinnedSeeds(file, List.of("a fault"), false, warnings::add);

    assertThat(pins.find("a fault", 10, SeedVariants::near, seed -> seed != 900))
        .hasValue(1_000_000_900);
  }
}
