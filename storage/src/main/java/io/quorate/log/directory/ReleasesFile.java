package io.quorate.log.directory;

import io.quorate.core.state.MemberSupport;
import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * What all members were last known to support: the file {@code releases} of a data directory. With
 * it, a cluster keeps its features when it restarts without one of its members. The file contains
 * {@code mixed}, {@code current} for release 1.1, {@code current 1.2} or {@code current 1.3}.
 * Release 1.1 reads only the first word.
 */
public final class ReleasesFile {

  static final String FILE = "releases";

  private static final int MAX_BYTES = 32;

  private ReleasesFile() {}

  /** {@link MemberSupport#NONE} if the file is missing or damaged. */
  public static MemberSupport read(DataDirectory directory) throws IOException {
    Storage storage = directory.storage();
    if (storage.list().contains(FILE)) {
      ByteBuffer content = storage.read(FILE, MAX_BYTES);
      for (MemberSupport support : MemberSupport.values()) {
        if (content.equals(encode(support))) {
          return support;
        }
      }
    }
    return MemberSupport.NONE;
  }

  public static void write(DataDirectory directory, MemberSupport support) throws IOException {
    directory.store(FILE, encode(support));
  }

  private static ByteBuffer encode(MemberSupport support) {
    return StandardCharsets.US_ASCII.encode(
        switch (support) {
          case NONE -> "mixed";
          case SEQUENCES -> "current";
          case GRACE -> "current 1.2";
          case ITEM_DIGESTS -> "current 1.3";
        });
  }
}
