package io.quorate.admin.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import io.quorate.log.storage.Checksum;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever happens to a file, a state is either right or refused with that file's name. */
final class FolderDamageTest {

  /** The size of the empty block with which a stopped backup ends. */
  private static final int LAST_BLOCK_BYTES = 52;

  @TempDir Path path;
  private RecordedFolder folder;
  private Path newest;

  @BeforeEach
  void record() throws Exception {
    folder = new RecordedFolder(path);
    folder.beginRun(1_000);
    folder.base(1_100);
    folder.write("a=1", "b=1");
    folder.failOver();
    folder.write("a=2");
    folder.base(2_000);
    folder.write("b", "c=3");
    folder.close();
    List<Path> files = FileNames.list(path);
    newest = files.get(files.size() - 1);
  }

  @Test
  void soundFolderHasEveryRevision() throws Exception {
    assertThat(folder.verify().problems()).isEmpty();
    assertThat(refusedRevisions(newest)).isZero();
  }

  @Test
  @Tag("slow")
  void everyChangedByteIsFound() throws Exception {
    for (Map.Entry<Path, byte[]> file : folder.files().entrySet()) {
      byte[] original = file.getValue();
      for (int i = 0; i < original.length; i++) {
        byte[] changed = original.clone();
        changed[i] ^= (byte) (1 << (i % Byte.SIZE));
        Files.write(file.getKey(), changed);
        int refused = refusedRevisions(file.getKey());
        if (file.getKey().equals(newest) && i >= original.length - LAST_BLOCK_BYTES) {
          assertThat(refused).as("the last block has no write").isZero();
        } else {
          assertReported(file.getKey());
        }
      }
      Files.write(file.getKey(), original);
    }
  }

  @Test
  @Tag("slow")
  void everyTruncationOfAClosedFileIsFound() throws Exception {
    for (Map.Entry<Path, byte[]> file : folder.files().entrySet()) {
      for (int bytes = 0; bytes < file.getValue().length; bytes++) {
        Files.write(file.getKey(), Arrays.copyOf(file.getValue(), bytes));
        refusedRevisions(file.getKey());
        if (!file.getKey().equals(newest)) {
          assertReported(file.getKey());
        }
      }
      Files.write(file.getKey(), file.getValue());
    }
  }

  @Test
  void everyMissingFileIsNamed() throws Exception {
    for (Map.Entry<Path, byte[]> file : folder.files().entrySet()) {
      Files.delete(file.getKey());
      int refused = refusedRevisions(file.getKey());
      if (file.getKey().equals(newest)) {
        assertThat(refused).isEqualTo(2);
      } else {
        assertReported(file.getKey());
      }
      Files.write(file.getKey(), file.getValue());
    }
  }

  @Test
  void fileOfAnotherBackupIsNotUsed(@TempDir Path otherPath) throws Exception {
    try (var other = new RecordedFolder(otherPath)) {
      other.beginRun(1_000);
      other.base(1_100);
      other.write("a=7", "b=7");
      other.failOver();
      other.write("a=8");
      other.base(2_000);
      other.write("b", "c=9");
    }
    for (Map.Entry<Path, byte[]> file : folder.files().entrySet()) {
      byte[] foreign = Files.readAllBytes(otherPath.resolve(file.getKey().getFileName()));
      if (!Arrays.equals(foreign, file.getValue())) {
        Files.write(file.getKey(), foreign);
        int refused = refusedRevisions(file.getKey());
        if (refused == 0) {
          // An earlier base has stood in, and every state was right.
          assertReported(file.getKey());
        }
        Files.write(file.getKey(), file.getValue());
      }
    }
  }

  @Test
  void earlierStateDoesNotPassForTheEnd() throws Exception {
    assertThat(folder.latest().revision()).hasToString("2.5");
    Files.write(newest, new byte[0]);
    assertThatThrownBy(folder::latest).hasMessageContainingAll(newest.toString(), "--at: 2.3");
  }

  @Test
  void earlierBaseStandsInForARemovedOne() throws Exception {
    Files.delete(Catalog.read(path).runs().get(0).bases().get(1).path());
    assertThat(RecordedFolder.values(folder.at("2.5"))).isEqualTo(Map.of("a", "2", "c", "3"));
  }

  @Test
  void probeFindsATruncatedBaseUntilALaterOneBridgesIt() throws Exception {
    Path base = Catalog.read(path).bases().get(1).path();
    Files.write(base, Arrays.copyOf(Files.readAllBytes(base), 100));
    assertThat(RunningBackup.probe(path)).singleElement().asString().contains(base.toString());

    folder.resume();
    folder.base(3_000);
    folder.close();

    assertThat(RunningBackup.probe(path)).isEmpty();
    assertThat(refusedRevisions(base)).isZero();
    assertReported(base);
  }

  @Test
  void probeFindsARemovedBaseUntilALaterOneBridgesIt() throws Exception {
    Path base = Catalog.read(path).bases().get(1).path();
    Files.delete(base);
    assertThat(RunningBackup.probe(path)).containsExactly(base + " is missing");

    folder.resume();
    folder.base(3_000);
    folder.close();

    assertThat(RunningBackup.probe(path)).isEmpty();
    assertReported(base);
  }

  @Test
  void probeFailsWhileTheWritesAfterAGapHaveNoBase() throws Exception {
    folder.resume();
    folder.beginRun(3_000);
    assertThat(RunningBackup.probe(path)).singleElement().asString().contains("no usable base");

    folder.base(3_100);
    folder.close();
    assertThat(RunningBackup.probe(path)).isEmpty();
  }

  @Test
  void laterFormatIsRefusedAndNotTakenForDamage() throws Exception {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(newest));
    int checked = 16 + bytes.getInt(12);
    bytes.putInt(8, 2).putInt(checked, Checksum.of(bytes, 0, checked));
    Files.write(newest, bytes.array());
    assertThatThrownBy(() -> Catalog.read(path)).hasMessageContaining("has format 2");
  }

  private void assertReported(Path file) throws CommandException {
    assertThat(folder.verify().problems())
        .anyMatch(line -> line.contains(String.valueOf(file.getFileName())));
  }

  /** Fails if a state is wrong, or is refused without the file's name. */
  private int refusedRevisions(Path file) throws Exception {
    int refused = 0;
    for (Map.Entry<Revision, Map<String, String>> state : folder.states().entrySet()) {
      try {
        assertThat(RecordedFolder.values(folder.at(state.getKey().toString())))
            .isEqualTo(state.getValue());
      } catch (CommandException refusal) {
        assertThat(refusal.line()).contains(String.valueOf(file.getFileName()));
        refused++;
      }
    }
    return refused;
  }
}
