package io.quorate.log.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Only a file system that reports a size can report that it is full. */
final class UsableBytesTest {

  @Test
  void fileSystemWithASizeCanBeFull() {
    assertThat(FileSystemStorage.usableBytes(new NoFreeSpace(OptionalLong.of(4096)))).isZero();
  }

  @Test
  void fileSystemOfSizeZeroIsNotFull() {
    assertThat(FileSystemStorage.usableBytes(new NoFreeSpace(OptionalLong.of(0))))
        .isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void fileSystemThatCannotTellItsSizeIsNotFull() {
    assertThat(FileSystemStorage.usableBytes(new NoFreeSpace(OptionalLong.empty())))
        .isEqualTo(Long.MAX_VALUE);
  }

  private static final class NoFreeSpace extends FileStore {
    private final OptionalLong totalBytes;

    NoFreeSpace(OptionalLong totalBytes) {
      this.totalBytes = totalBytes;
    }

    @Override
    public long getTotalSpace() throws IOException {
      return totalBytes.orElseThrow(() -> new IOException("Function not implemented"));
    }

    @Override
    public long getUsableSpace() {
      return 0;
    }

    @Override
    public long getUnallocatedSpace() {
      return 0;
    }

    @Override
    public String name() {
      return "data";
    }

    @Override
    public String type() {
      return "fuse";
    }

    @Override
    public boolean isReadOnly() {
      return false;
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
      return false;
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
      return false;
    }

    @Override
    public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String attribute) {
      throw new UnsupportedOperationException();
    }
  }
}
