package io.quorate.admin.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.undo.Store.Run;
import io.quorate.client.Operation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revert never divides a batch, whichever of the batch's keys it selects. */
final class RevertOfBatchesTest {
  private static final List<String> KEYS = List.of("a/1", "b/1", "c/1", "b/2");

  @TempDir Path files;
  private Store store;

  /** The batches have the revisions 1.1 to 1.4, and 1.5 to 1.8. */
  @BeforeEach
  void writeTwoBatches() {
    store = new Store(files);
    for (String value : List.of("old", "new")) {
      store.client().batch(KEYS.stream().map(key -> Operation.put(key, value)).toList());
    }
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5", "1.6", "1.7"})
  void everyPrefixGoesBackToBeforeTheBatch(String at) {
    for (String prefix : List.of("a/", "b/", "c/", "none/")) {
      Run revert = store.run("revert", prefix, "--at", at, "--yes");
      assertThat(revert.status()).isZero();
      assertThat(revert.err()).contains("revision 1.4, before the batch that includes " + at);
    }
    assertThat(store.values("").values()).hasSize(4).containsOnly("old");
  }

  @Test
  void lastRevisionOfABatchIncludesTheBatch() {
    store.put("a/1", "later");

    assertThat(store.run("revert", "a/", "--at", "1.8", "--yes").status()).isZero();

    assertThat(store.values("").values()).hasSize(4).containsOnly("new");
  }

  @Test
  void batchAroundTheUnchangedRevisionIsAConflictAsAWhole() {
    Run revert = store.run("revert", "b/", "--at", "1.4", "--unchanged-since", "1.6", "--yes");

    assertThat(revert.status()).isEqualTo(4);
    assertThat(store.values("").values()).hasSize(4).containsOnly("new");
  }
}
