package io.quorate.core.kv;

import io.quorate.core.data.Key;
import java.util.List;

/**
 * What a write has read from the leader's newest entries.
 *
 * @param all one for each change that reads
 * @param barrier a follower may hold the write only along with all versions through this one; 0 if
 *     nothing that was read can be lost
 */
public record Reads(List<Read> all, long barrier, Results results) {

  public static final Reads NONE = new Reads(List.of(), 0, Results.NONE);

  /** A {@link Read} in its list, and the objects around its key. */
  private static final long READ_BYTES = 80;

  /**
   * The read of one key.
   *
   * @param version of the entry that was found; 0 if there was none
   * @param isQuery whether the read is a check or a get
   */
  public record Read(Key key, long version, boolean isQuery) {}

  public List<Key> keys() {
    return all.stream().map(Read::key).toList();
  }

  /** The heap that the reads and their results retain. */
  public long heapBytes() {
    long bytes = results.heapBytes();
    for (int i = 0; i < all.size(); i++) {
      bytes += READ_BYTES + all.get(i).key().bytes().length;
    }
    return bytes;
  }
}
