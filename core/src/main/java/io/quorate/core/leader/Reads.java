package io.quorate.core.leader;

import io.quorate.core.data.Key;
import java.util.List;

/**
 * What a write has read from the leader's newest entries.
 *
 * @param all one for each change that reads
 * @param barrier a follower may hold the write only along with all versions through this one; 0 if
 *     nothing that was read can be lost
 */
record Reads(List<Read> all, long barrier, Results results) {

  static final Reads NONE = new Reads(List.of(), 0, Results.NONE);

  /** The approximate memory of a read, besides its key and value. */
  private static final long READ_BYTES = 200;

  /**
   * The read of one key.
   *
   * @param version of the entry that was found; 0 if there was none
   * @param isQuery whether the read is a check or a get
   */
  record Read(Key key, long version, boolean isQuery) {}

  List<Key> keys() {
    return all.stream().map(Read::key).toList();
  }

  /** The approximate memory of the checks and gets. */
  long sizeBytes() {
    long bytes = results.valueBytes();
    for (Read read : all) {
      bytes += read.isQuery() ? READ_BYTES + read.key().bytes().length : 0;
    }
    return bytes;
  }
}
