package io.quorate.admin.importer;

import io.quorate.core.data.Key;
import java.util.Arrays;

/** Moves entries from one prefix to another. */
public record PrefixReplacement(Key from, Key to) {
  public boolean appliesTo(DumpEntry entry) {
    return new Key(entry.key()).startsWith(from);
  }

  /** A lease within the prefix moves too, so that its keys stay attached to it. */
  public DumpEntry apply(DumpEntry entry) {
    Key lease = Key.of(entry.lease());
    return new DumpEntry(
        replace(entry.key()).bytes(),
        entry.value(),
        entry.expiresAtMillis(),
        entry.graceMillis(),
        entry.isLeased() && lease.startsWith(from)
            ? replace(lease.bytes()).toString()
            : entry.lease(),
        entry.deleted(),
        entry.lostRevision(),
        entry.line());
  }

  private Key replace(byte[] key) {
    int removed = from.bytes().length;
    byte[] replaced = Arrays.copyOf(to.bytes(), to.bytes().length + key.length - removed);
    System.arraycopy(key, removed, replaced, to.bytes().length, key.length - removed);
    return new Key(replaced);
  }
}
