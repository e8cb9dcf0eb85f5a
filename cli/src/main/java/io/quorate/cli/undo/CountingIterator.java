package io.quorate.cli.undo;

import io.quorate.client.KeyValue;
import io.quorate.command.Progress;
import java.util.Iterator;

/** Reports the progress of a listing. */
final class CountingIterator implements Iterator<KeyValue> {
  private static final int KEYS_PER_UPDATE = 5_000;

  private final Iterator<KeyValue> entries;
  private final long expected;
  private final Progress progress;
  private long done;

  CountingIterator(Iterator<KeyValue> entries, long expected, Progress progress) {
    this.entries = entries;
    this.expected = expected;
    this.progress = progress;
  }

  @Override
  public boolean hasNext() {
    return entries.hasNext();
  }

  @Override
  public KeyValue next() {
    if (++done % KEYS_PER_UPDATE == 0) {
      progress.update(done, expected - done, "keys");
    }
    return entries.next();
  }
}
