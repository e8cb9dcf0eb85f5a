package io.quorate.admin.backup.folder;

import io.quorate.core.data.Revision;
import org.jspecify.annotations.Nullable;

/**
 * The end of the intact blocks in a file.
 *
 * @param damage what follows them; null if nothing does
 * @param torn whether that is only a last block, as a crash or a copy of a growing file leaves it
 */
record Tail(
    long offset,
    Revision position,
    Mark mark,
    @Nullable DamagedFileException damage,
    boolean torn) {

  /** Reads and checks all blocks. */
  static Tail of(WritesFile file) {
    FileHeader header = file.header();
    Tail intact = new Tail(file.start(), header.after(), header.mark(), null, false);
    try (BlockReader blocks = new BlockReader(file)) {
      try {
        for (Block block = blocks.next(); block != null; block = blocks.next()) {
          blocks.writesOf(block);
          intact = new Tail(block.end(), block.position(), block.mark(), null, false);
        }
        return intact;
      } catch (DamagedFileException broken) {
        // The writer removes a torn block, which must not happen for a read that has failed.
        return intact.before(
            broken, !broken.isUnreadable() && !blocks.hasBlockAfter(intact.offset()));
      }
    } catch (DamagedFileException unreadable) {
      return intact.before(unreadable, false);
    }
  }

  private Tail before(DamagedFileException broken, boolean isTorn) {
    return new Tail(offset, position, mark, broken, isTorn);
  }
}
