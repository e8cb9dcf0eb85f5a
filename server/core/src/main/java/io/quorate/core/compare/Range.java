package io.quorate.core.compare;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;

/**
 * The keys with {@code from <= key < below}.
 *
 * @param maxBytes a reader stops early once its fingerprints take about this much heap
 * @param newest a reader ignores newer entries
 */
public record Range(Key from, Key below, int maxBytes, Revision newest) {

  /** The largest {@link #maxBytes}. */
  public static final int MAX_BYTES = 2 << 20;

  static final Key START = Key.of("");

  /** Above every key, because UTF-8 lacks this byte. */
  static final Key END = new Key(new byte[] {(byte) 0xff});

  /** The {@link #newest} that ignores nothing. */
  static final Revision ANY = new Revision(Long.MAX_VALUE, Long.MAX_VALUE);
}
