package io.quorate.admin.undo;

import io.quorate.admin.undo.History.Row;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes that look like one action, such as a delete by prefix or a job's overwrites. Writes do not
 * name their client, so this is a guess. In doubt a burst ends, because a burst that hides the
 * beginning of another would offer a moment that is too early.
 */
final class Burst {

  enum Kind {
    DELETE,
    /** Puts, or batches with puts. */
    WRITE,
    EXPIRE,
    /** Values that a base has, and whose writes are not known. */
    EARLIER,
    /** Keys that were deleted in a gap. */
    ABSENT;

    static Kind of(List<Row> write) {
      Row first = write.get(0);
      if (!first.witnessed()) {
        return first.write().isDelete() ? ABSENT : EARLIER;
      }
      if (write.stream().anyMatch(row -> !row.write().isDelete())) {
        return WRITE;
      }
      return write.stream().anyMatch(row -> row.write().attributes().expiry()) ? EXPIRE : DELETE;
    }
  }

  /** Fewer puts than this are printed one by one, with their values. */
  private static final int MIN_WRITES = 5;

  /** A delete by prefix takes this many keys in each batch but the last, in their order. */
  private static final int PAGE_KEYS = 1_000;

  /** A longer pause ends a burst. Without times, so do more writes of other keys. */
  private static final long PAUSE_MILLIS = 1_000;

  private static final long PAUSE_VERSIONS = 100;

  /** The same between two pages of a delete by prefix, which can wait for a failover. */
  private static final long PAGE_PAUSE_MILLIS = 60_000;

  private static final long PAGE_PAUSE_VERSIONS = 100_000;

  private final Kind kind;

  /** The number of keys in the first write. */
  private final int batchSize;

  /** The first rows, at most {@link #MIN_WRITES}. */
  private final List<Row> head = new ArrayList<>();

  private final Set<Key> keys = new HashSet<>();

  /** The states of those keys before this burst. */
  private final Set<Replaced> replaced = EnumSet.noneOf(Replaced.class);

  private Row last;
  private int lastBatchSize;
  private long rows;

  /** The last key of the last page, if this is a delete by prefix that has more; otherwise null. */
  private @Nullable Key cursor;

  Burst(List<Row> write) {
    this.kind = Kind.of(write);
    this.batchSize = write.size();
    this.last = write.get(0);
    add(write);
  }

  void add(List<Row> write) {
    for (Row row : write) {
      if (head.size() < MIN_WRITES) {
        head.add(row);
      }
      if (keys.add(row.write().key())) {
        replaced.add(row.replaced());
      }
      last = row;
    }
    rows += write.size();
    lastBatchSize = write.size();
    // A single delete may be another client's, between two pages.
    if (kind == Kind.DELETE && write.size() > 1) {
      cursor = write.size() >= PAGE_KEYS ? last.write().key() : null;
    }
  }

  /** Whether this is a delete by prefix that can still get a page at or after this row. */
  boolean awaitsPage(Row next) {
    return cursor != null
        && next.witnessed()
        && versionsUntil(next) <= PAGE_PAUSE_VERSIONS
        && (!isTimed(next) || pauseMillis(next) <= PAGE_PAUSE_MILLIS);
  }

  /** Whether this write is the next page of this delete by prefix. */
  boolean isNextPage(List<Row> write) {
    Row next = write.get(0);
    return cursor != null
        && Kind.of(write) == Kind.DELETE
        && next.write().key().compareTo(cursor) > 0
        && (write.size() > 1 || (lastBatchSize > 1 && isClose(next)));
  }

  /** Whether a write that directly follows this burst belongs to it. */
  boolean isContinuedBy(List<Row> write) {
    if (Kind.of(write) != kind) {
      return false;
    }
    Row next = write.get(0);
    if (!next.witnessed()) {
      return true;
    }
    if (kind == Kind.DELETE && batchSize > 1 && !isTimed(next)) {
      return false; // each batch may be a whole delete by prefix
    }
    return isClose(next)
        && (kind == Kind.EXPIRE || (hasSameBatches(write) && hasSamePattern(write)));
  }

  private boolean isClose(Row next) {
    return isTimed(next)
        ? pauseMillis(next) <= PAUSE_MILLIS
        : versionsUntil(next) <= PAUSE_VERSIONS;
  }

  /** A job's batches have one size, except for its last. */
  private boolean hasSameBatches(List<Row> write) {
    return lastBatchSize == batchSize
        && (write.size() == batchSize || (write.size() < batchSize && rows > batchSize));
  }

  /** A burst writes each key once, or one key again and again. */
  private boolean hasSamePattern(List<Row> write) {
    boolean repeats = write.stream().anyMatch(row -> keys.contains(row.write().key()));
    return rows == 1 || repeats == (keys.size() == 1);
  }

  private boolean isTimed(Row next) {
    return last.hasExactTime() && next.hasExactTime();
  }

  /** For at least how long nothing of this burst was written before that row. */
  private long pauseMillis(Row next) {
    return next.earliestMillis() - last.latestMillis();
  }

  private long versionsUntil(Row next) {
    return next.write().version() - last.write().version();
  }

  /** The rows to print instead of one line; empty if this burst gets a line. */
  List<Row> singleRows() {
    boolean single = rows < MIN_WRITES && kind != Kind.DELETE && batchSize == 1;
    return single ? head : List.of();
  }

  Kind kind() {
    return kind;
  }

  Row first() {
    return head.get(0);
  }

  Row last() {
    return last;
  }

  long rows() {
    return rows;
  }

  int keys() {
    return keys.size();
  }

  Set<Replaced> replaced() {
    return replaced;
  }

  /** The moment to go back to; null if it is not known, or if values have only expired. */
  @Nullable Revision before() {
    return kind == Kind.EXPIRE ? null : first().before();
  }
}
