package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterDataTest {

  @Test
  void eachPortHasAFolderOfItsOwn(@TempDir Path work) throws CommandException {
    assertThat(ClusterData.directory(null, Map.of(), work, 8080, 5))
        .isEqualTo(work.resolve("quorate-data/cluster-8080"));
    assertThat(ClusterData.directory(null, Map.of(), work, 9080, 2))
        .isEqualTo(work.resolve("quorate-data/cluster-9080"));
  }

  @Test
  void onlyANewFolderIgnoresItselfInGit(@TempDir Path work) throws CommandException {
    ClusterData.directory(null, Map.of(), work, 8080, 5);
    ClusterData.directory(".", Map.of(), work, 8080, 5);

    assertThat(work.resolve("quorate-data/cluster-8080/.gitignore")).hasContent("*");
    assertThat(work.resolve(".gitignore")).doesNotExist();
  }

  @Test
  void flagTakesPrecedenceOverTheVariable(@TempDir Path work) throws CommandException {
    assertThat(ClusterData.directory(null, Map.of("DATA_DIR", "none"), work, 0, 5)).isNull();
    assertThat(ClusterData.directory("none", Map.of("DATA_DIR", "a"), work, 0, 5)).isNull();
    assertThat(ClusterData.directory("b", Map.of("DATA_DIR", "none"), work, 8080, 5))
        .isEqualTo(work.resolve("b"));
    assertThat(work.resolve("quorate-data")).doesNotExist();
  }

  @Test
  void defaultFolderWithDataFitsOnlyItsNumberOfFollowers(@TempDir Path work)
      throws CommandException, IOException {
    ClusterData.directory(null, Map.of(), work, 8080, 3);
    ClusterData.directory(null, Map.of(), work, 8080, 5);
    Path data = work.resolve("quorate-data/cluster-8080");
    Files.createDirectory(data.resolve("node-0"));

    assertThat(ClusterData.directory(null, Map.of(), work, 8080, 5)).isEqualTo(data);
    assertThatThrownBy(() -> ClusterData.directory(null, Map.of(), work, 8080, 2))
        .hasMessageContainingAll("--followers 5", "--data-dir");
  }

  /** As after a restore, which makes only the nodes' folders. */
  @Test
  void givenFolderFitsOnlyAsManyNodesAsItHas(@TempDir Path work)
      throws CommandException, IOException {
    for (int node = 0; node < 3; node++) {
      Files.createDirectories(work.resolve("data/node-" + node));
    }

    for (int followers : List.of(0, 1, 3)) {
      assertThatThrownBy(() -> ClusterData.directory("data", Map.of(), work, 8080, followers))
          .hasMessageContaining("--followers 2");
    }
    assertThat(ClusterData.directory("data", Map.of(), work, 9080, 2)).exists();
    Files.delete(work.resolve("data/node-2"));
    assertThat(ClusterData.directory("data", Map.of(), work, 9080, 2))
        .as("a node is rebuilt")
        .exists();
  }
}
