package io.quorate.admin.backup.follow;

import static io.quorate.admin.backup.follow.FolderWriter.BaseState.CONFIRMED;
import static io.quorate.admin.backup.follow.FolderWriter.BaseState.PENDING;
import static io.quorate.admin.backup.follow.FolderWriter.BaseState.UNUSABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.Mark;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FolderWriterTest {
  @TempDir Path path;
  private RecordedFolder folder;

  @BeforeEach
  void begin() throws Exception {
    folder = new RecordedFolder(path);
    folder.beginRun(1_000);
    folder.base(1_100);
    folder.write("a=1");
  }

  @AfterEach
  void stop() throws Exception {
    folder.close();
  }

  /** A power cut can leave a part of a block, or zeros in its place. */
  @ParameterizedTest
  @ValueSource(ints = {1, 51, 52, 4_096})
  void resumesAfterATornBlock(int bytes) throws Exception {
    folder.close();
    Files.write(path.resolve(FileNames.writes(2)), new byte[bytes], StandardOpenOption.APPEND);
    assertThat(folder.verify().problems()).isEmpty();

    folder.resume();
    folder.write("b=2");

    assertThat(folder.verify().problems()).isEmpty();
    assertThat(Catalog.read(path).runs()).hasSize(1);
    assertThat(RecordedFolder.values(folder.at("1.2"))).isEqualTo(Map.of("a", "1", "b", "2"));
  }

  @Test
  void closedFilesNeverChange() throws Exception {
    folder.failOver();
    Map<Path, byte[]> closed = folder.files();
    closed.remove(path.resolve(FileNames.writes(3)));

    folder.write("b=2");
    folder.close();
    folder.resume();
    folder.base(2_000);

    closed.forEach((file, bytes) -> assertThat(file).hasBinaryContent(bytes));
  }

  @Test
  void baseWaitsUntilItsLeaderReportsItsWritesAsConfirmed() throws Exception {
    FolderWriter writer = folder.writer();
    FolderWriter.BaseStart start = writer.startBase();
    folder.write("b=2");
    assertThat(writer.check(start, folder.lineage(), 2)).isEqualTo(PENDING);

    folder.mark(2_000);
    assertThat(writer.check(start, folder.lineage(), 2)).isEqualTo(CONFIRMED);
  }

  @Test
  void baseWithAWriteThatTheNextLeaderLacksIsUnusable() throws Exception {
    FolderWriter writer = folder.writer();
    FolderWriter.BaseStart start = writer.startBase();
    Lineage ofBase = folder.lineage();

    folder.failOver();
    folder.write("b=the next leader's version 2");
    folder.mark(2_000);

    assertThat(writer.check(start, ofBase, 2)).isEqualTo(UNUSABLE);
    assertThat(writer.check(start, ofBase, 1)).isEqualTo(CONFIRMED);
  }

  @Test
  void baseFromBeforeItsFirstFileOrItsRunIsUnusable() throws Exception {
    FolderWriter writer = folder.writer();
    FolderWriter.BaseStart start = writer.startBase();
    folder.mark(2_000);
    assertThat(writer.check(start, folder.lineage(), 0)).isEqualTo(UNUSABLE);

    folder.beginRun(3_000);
    assertThat(writer.check(start, folder.lineage(), 1)).isEqualTo(UNUSABLE);
  }

  @Test
  void markWaitsForItsWrites() throws Exception {
    folder.writer().addMark(new Mark(2, 1_990, 2_000));
    folder.writer().flush();
    assertThat(Catalog.read(path).runs().get(0).lastMark().version()).isZero();

    folder.write("b=2");
    assertThat(Catalog.read(path).runs().get(0).lastMark().version()).isEqualTo(2);
  }

  @Test
  void deletedFileIsNoticedAndEndsTheWriter() throws Exception {
    Files.delete(path.resolve(FileNames.writes(2)));
    assertThatThrownBy(() -> folder.write("b=2")).isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(() -> folder.writer().startBase()).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void existingFileOfWritesIsNeverReplaced() throws Exception {
    Path existing = Files.writeString(path.resolve(FileNames.writes(3)), "another backup's");
    assertThatThrownBy(folder::failOver).hasMessageContaining("has created " + existing);
    assertThat(existing).hasContent("another backup's");
  }

  @Test
  void baseSkipsTheNumberOfAnExistingOne() throws Exception {
    Path existing = Files.writeString(path.resolve(FileNames.base(4)), "an incomplete copy's");
    assertThat(folder.base(2_000)).hasFileName(FileNames.base(5));
    assertThat(existing).hasContent("an incomplete copy's");
    assertThat(folder.verify().problems()).isEmpty();
  }

  @Test
  void secondCommandCannotLockTheFolder() throws Exception {
    try (FolderLock first = FolderLock.acquire(path)) {
      assertThatThrownBy(() -> FolderLock.acquire(first.folder()))
          .hasMessageContaining("another backup is writing");
    }
    FolderLock.acquire(path).close();
  }
}
