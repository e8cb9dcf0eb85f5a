package io.quorate.core.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Revision;
import org.junit.jupiter.api.Test;

final class ClusterConflictTest {

  /** A cluster that was restored from a backup, and began with epoch 5. */
  private static final ClusterHeader RESTORED =
      new ClusterHeader(
          new ClusterIdentity(7, 0, new ClusterIdentity.Backup(1, new Revision(2, 9)), 5),
          6,
          true,
          "",
          ClientAccess.UNSPECIFIED);

  private static ClusterHeader withoutId(long enteredEpoch) {
    return new ClusterHeader(
        ClusterIdentity.NONE, enteredEpoch, false, "", ClientAccess.UNSPECIFIED);
  }

  @Test
  void nodeWithoutAnIdBelongsToItOnlyIfItHasEnteredOneOfItsEpochs() {
    assertThat(ClusterConflict.of(withoutId(5), RESTORED)).isNull();
    assertThat(ClusterConflict.of(RESTORED, withoutId(5))).isNull();
    assertThat(ClusterConflict.of(withoutId(4), RESTORED)).contains("before the restore");
  }

  @Test
  void securedNodeFillsNoEmptyNodeThatServesAnybody() {
    var cluster = new ClusterIdentity(7, 0, null, 0);
    var secured = new ClusterHeader(cluster, 3, true, "", ClientAccess.SECURED);
    var empty = new ClusterHeader(ClusterIdentity.NONE, 0, false, "", ClientAccess.UNAUTHENTICATED);
    var notYetSecured = new ClusterHeader(cluster, 3, false, "", ClientAccess.UNAUTHENTICATED);

    assertThat(ClusterConflict.of(empty, secured)).contains("has no AUTH_FILE");
    assertThat(ClusterConflict.of(secured, empty)).contains("is secured");
    assertThat(ClusterConflict.of(notYetSecured, secured)).isNull();
    assertThat(ClusterConflict.of(empty, notYetSecured)).isNull();
    assertThat(ClusterConflict.of(withoutId(0), secured)).isNull();
  }
}
