package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Opens files with {@code O_DIRECT}. */
final class DirectIo {

  static final int BLOCK_BYTES = 4096;

  /**
   * These overwrite blocks in place, and keep the page cache coherent with direct writes. Others
   * may accept the flag, but then copy, or make a round trip over the network for each write.
   */
  private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

  /** Receives the trial reads. */
  private static final ByteBuffer DISCARDED =
      ByteBuffer.allocateDirect(2 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);

  private DirectIo() {}

  /** Returns null if the file system, the device or the runtime does not support direct I/O. */
  static @Nullable FileChannel tryOpen(Path file, FileStore store) {
    try {
      return FILE_SYSTEMS.contains(store.type()) && BLOCK_BYTES % store.getBlockSize() == 0
          ? open(file)
          : null;
    } catch (IOException | ReflectiveOperationException | UnsupportedOperationException refused) {
      return null;
    }
  }

  private static FileChannel open(Path file) throws IOException, ReflectiveOperationException {
    // A runtime made by jlink may lack the module of this option.
    Object direct =
        Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.READ, StandardOpenOption.WRITE, (OpenOption) direct);
    try {
      // Only a transfer shows whether the device accepts the alignment, and a failed write is
      // final.
      channel.read(DISCARDED.slice(0, BLOCK_BYTES), 0);
      return channel;
    } catch (IOException refused) {
      channel.close();
      throw refused;
    }
  }
}
