package io.quorate.admin.backup.follow;

import static io.quorate.log.storage.UnsecuredStart.ALLOW;
import static io.quorate.log.storage.UnsecuredStart.REFUSE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.backup.past.PastCluster;
import io.quorate.admin.backup.past.StateSnapshot;
import io.quorate.core.data.Revision;
import io.quorate.log.snapshot.SnapshotFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members and the mark that a restore from a folder gets, if they change between two bases. */
final class PastClusterTest {

  private static final List<String> OLD = List.of("http://a", "http://b");
  private static final List<String> NEW = List.of("https://a", "https://c");
  private static final Revision FIRST_BASE = new Revision(1, 1);

  @TempDir Path path;

  /** A folder whose only base is of epoch 1, which ends with revision 1.2. */
  private RecordedFolder begin() throws Exception {
    var folder = new RecordedFolder(path);
    folder.beginRun(1_000);
    folder.write("a=1");
    folder.base(2_000, OLD, ALLOW);
    folder.write("a=2");
    folder.failOver();
    return folder;
  }

  @Test
  void baseOfTheSameEpochIsExactEvenIfItIsLater() throws Exception {
    try (RecordedFolder folder = begin()) {
      folder.write("a=3");
      folder.write("a=4");
      folder.base(3_000, NEW, REFUSE);

      assertThat(PastCluster.of(folder.at("1.2"))).isEqualTo(new PastCluster(OLD, ALLOW, null));
      assertThat(PastCluster.of(folder.at("2.3"))).isEqualTo(new PastCluster(NEW, REFUSE, null));
      SnapshotFile.Head head = SnapshotFile.readHead("state", new StateSnapshot(folder.at("2.3")));
      assertThat(head.members()).isEqualTo(NEW);
      assertThat(head.unsecuredStart()).isEqualTo(REFUSE);
    }
  }

  @Test
  void epochWithoutABaseGetsTheStricterMarkAndDoubtfulMembers() throws Exception {
    try (RecordedFolder folder = begin()) {
      folder.write("a=3");
      folder.failOver();
      folder.write("a=4");
      folder.base(3_000, NEW, REFUSE);

      assertThat(PastCluster.of(folder.at("2.3")))
          .isEqualTo(new PastCluster(OLD, REFUSE, FIRST_BASE));
    }
  }

  @Test
  void membersAtTheEndAreDoubtfulAfterAnElectionUntilALaterBaseHasThem() throws Exception {
    try (RecordedFolder folder = begin()) {
      assertThat(PastCluster.of(folder.latest()).lastKnownAt()).isEqualTo(FIRST_BASE);

      folder.write("a=3");
      folder.failOver();
      folder.write("a=4");
      folder.base(3_000, OLD, ALLOW);
      assertThat(PastCluster.of(folder.at("2.3"))).isEqualTo(new PastCluster(OLD, ALLOW, null));
    }
  }
}
