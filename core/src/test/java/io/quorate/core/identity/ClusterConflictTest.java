package io.quorate.core.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Revision;
import org.junit.jupiter.api.Test;

/** A cluster that was restored from a backup, and began with epoch 5. */
final class ClusterConflictTest {

  private static final ClusterHeader RESTORED =
      new ClusterHeader(
          new ClusterIdentity(7, 0, new ClusterIdentity.Backup(1, new Revision(2, 9)), 5),
          6,
          true,
          "");

  private static ClusterHeader withoutId(long enteredEpoch) {
    return new ClusterHeader(ClusterIdentity.NONE, enteredEpoch, false, "");
  }

  @Test
  void nodeWithoutAnIdBelongsToItOnlyIfItHasEnteredOneOfItsEpochs() {
    assertThat(ClusterConflict.of(withoutId(5), RESTORED)).isNull();
    assertThat(ClusterConflict.of(RESTORED, withoutId(5))).isNull();
    assertThat(ClusterConflict.of(withoutId(4), RESTORED)).contains("before the restore");
  }
}
