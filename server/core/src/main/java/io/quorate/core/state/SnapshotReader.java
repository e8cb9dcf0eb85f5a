package io.quorate.core.state;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot chunk by chunk while writes continue. The source is the store or, for a snapshot
 * of every write, the history. If a key changes meanwhile, the snapshot gets the value that the
 * reader finds, which may be newer than the snapshot's version, but never older.
 *
 * <p>If a batch is appended meanwhile, some of its keys may be read before it and some after it. So
 * the reader rereads all keys of such batches: in rounds while many keys remain, and finally all at
 * once. The snapshot thus contains each batch completely, or something newer. Keys of writes with a
 * receipt are reread, too, and all receipts are read at the end, so the snapshot never has a write
 * without its receipt or a receipt without its write. Of the sequenced writes, only each slot's
 * last one has a receipt by then, so they need no rounds.
 *
 * <p>If those keys or their values take too much memory, the reader forgets them. The next round
 * then scans the store again, for all entries that have changed since the previous scan began.
 */
public final class SnapshotReader {

  /** The maximum number of keys or versions examined for one chunk, however few are included. */
  private static final int MAX_SCANNED = 20_000;

  /** The maximum number of keys to reread at once, unless the rounds are used up. */
  private static final int MAX_FINAL_KEYS = 10_000;

  /** The maximum number of rounds of rereading. */
  private static final int MAX_ROUNDS = 32;

  /** The objects of a key in a set. */
  private static final int KEY_OVERHEAD_BYTES = 90;

  private final NodeState state;
  private final Store store;

  /** The keys of this round. */
  private Iterator<Key> keys;

  private int rounds;

  private final Backlog writes;

  /** The keys of batches and of writes with an opaque key, appended since the round began. */
  private Set<Key> keysToReread = new LinkedHashSet<>();

  /** The final mutations of those keys, and the receipts, all read at once; null until then. */
  private @Nullable FinalRound finalRound;

  /** The heap of {@link #keysToReread}, and that of the set behind {@link #keys}. */
  private long rereadBytes;

  private long roundBytes;

  private final SnapshotHead head;

  /** The newest version when the latest scan of the store began. */
  private long scanVersion;

  /** This round leaves out the entries through this version. */
  private long sentThrough;

  /** Whether keys to reread were forgotten, so that the next round has to be a scan. */
  private boolean needsScan;

  private long heapLimitBytes = Long.MAX_VALUE;

  /** The next version to read, in a snapshot of every write. */
  private long nextVersion;

  /** What follows the snapshot's version, in a voter's snapshot of every write. */
  private final Iterator<Mutation> beyondGap;

  private final int chunkBytes;

  /** The newest chunk; null before the first. */
  private @Nullable SnapshotChunk latest;

  public SnapshotReader(NodeState state, SnapshotHead head, int chunkBytes) {
    this.store = state.store();
    this.keys = store.keyIterator();
    this.writes = state.history().backlog();
    this.head = head;
    this.state = state;
    this.scanVersion = state.lastVersion();
    this.sentThrough = head.since();
    this.nextVersion = head.since() + 1;
    this.beyondGap = state.history().aheadAfter(head.since()).iterator();
    this.chunkBytes = chunkBytes;
  }

  public SnapshotHead head() {
    return head;
  }

  /**
   * Records an appended write.
   *
   * @return how many keys have to be reread
   */
  public int onAppended(List<Mutation> write) {
    boolean single = write.size() == 1 && !hasOpaqueKey(write.get(0));
    if (!single && !head.everyWrite() && finalRound == null) {
      write.forEach(mutation -> reread(mutation.key()));
    }
    FinalRound round = finalRound;
    if (round != null) {
      write.forEach(mutation -> round.onReplaced(mutation.key()));
    }
    return keysToReread.size();
  }

  /** Records the keys that an appended write has read, so that the snapshot is no older there. */
  public void reread(List<Key> read) {
    if (finalRound == null && !head.everyWrite()) {
      read.forEach(this::reread);
    }
  }

  private void reread(Key key) {
    if (!needsScan && keysToReread.add(key)) {
      rereadBytes += KEY_OVERHEAD_BYTES + key.bytes().length;
      if (rereadBytes + roundBytes > heapLimitBytes) {
        needsScan = true;
        forgetKeysToReread();
      }
    }
  }

  private void forgetKeysToReread() {
    keysToReread = new LinkedHashSet<>();
    rereadBytes = 0;
  }

  /** Limits the keys to reread, and the final round at the time when it is read. */
  public void setHeapLimit(long bytes) {
    heapLimitBytes = bytes;
  }

  /** The heap that the reader retains because of the writes since it began. */
  public long heapBytes() {
    FinalRound round = finalRound;
    return round == null ? rereadBytes + roundBytes : round.heapBytes();
  }

  private static boolean hasOpaqueKey(Mutation mutation) {
    return mutation.attributes().receipt() != null && mutation.attributes().sequence() == null;
  }

  /** Number of the newest chunk; -1 before the first. */
  public int number() {
    SnapshotChunk chunk = latest;
    return chunk == null ? -1 : chunk.number();
  }

  /**
   * Tombstones above this version must be kept until the snapshot is complete. Otherwise the
   * receiver would keep the key, or drop it before it gets the delete.
   */
  public long tombstonesNeededAbove() {
    return head.isFull() ? head.version() : head.since();
  }

  /** Rebuilds the newest chunk, for a receiver that still holds the same data. */
  public SnapshotChunk rebuildLatest(ProcessIdentity process) {
    SnapshotChunk chunk = latest;
    if (chunk == null) {
      return nextChunk(process);
    }
    SnapshotChunk rebuilt =
        new SnapshotChunk(head, process, chunk.number(), chunk.last(), chunk.mutations());
    latest = rebuilt;
    return rebuilt;
  }

  /** Whether the next version to read has left the history. */
  public boolean hasFallenBehind() {
    return head.everyWrite() && nextVersion <= head.version() && !writes.contains(nextVersion);
  }

  public SnapshotChunk nextChunk(ProcessIdentity process) {
    List<Mutation> mutations = new ArrayList<>();
    int bytes = 0;
    int rest = 0;
    for (int scanned = 0;
        rest > 0 || (scanned < MAX_SCANNED && bytes < chunkBytes && hasNext());
        scanned++) {
      Mutation mutation = next();
      if (mutation != null) {
        mutations.add(mutation);
        bytes += mutation.sizeBytes();
      }
      rest = mutation == null ? 0 : mutation.attributes().mutationsAfter();
    }
    SnapshotChunk chunk = new SnapshotChunk(head, process, number() + 1, !hasNext(), mutations);
    latest = chunk;
    return chunk;
  }

  private boolean hasNext() {
    if (head.everyWrite()) {
      return nextVersion <= head.version() || beyondGap.hasNext();
    }
    while (finalRound == null && !keys.hasNext()) {
      beginRound();
    }
    return finalRound == null || finalRound.hasNext();
  }

  private void beginRound() {
    if (!needsScan && keysToReread.size() > MAX_FINAL_KEYS && rounds < MAX_ROUNDS) {
      keys = keysToReread.iterator();
      sentThrough = head.since();
      roundBytes = rereadBytes;
      rounds++;
    } else {
      finalRound = needsScan ? null : readFinalRound();
      roundBytes = 0;
      if (finalRound == null) {
        beginScan();
      } else {
        keys = Collections.emptyIterator();
      }
    }
    forgetKeysToReread();
  }

  private void beginScan() {
    keys = store.keyIterator();
    sentThrough = Math.max(head.since(), scanVersion);
    scanVersion = state.lastVersion();
    needsScan = false;
  }

  private @Nullable Mutation next() {
    if (head.everyWrite()) {
      return nextVersion <= head.version() ? writes.get(nextVersion++) : beyondGap.next();
    }
    return finalRound == null ? newest(keys.next(), sentThrough) : finalRound.next();
  }

  private @Nullable Mutation newest(Key key, long afterVersion) {
    Entry newest = store.newest(key);
    return newest != null && newest.version() > afterVersion ? newest.toMutation(key) : null;
  }

  /** Null if the round would exceed the heap limit. */
  private @Nullable FinalRound readFinalRound() {
    store.clientSlots().copy(scanVersion).forEach(receipt -> keysToReread.add(receipt.key()));
    FinalRound round = new FinalRound();
    for (Key key : keysToReread) {
      Mutation newest = newest(key, head.since());
      if (newest != null) {
        round.addEntry(newest);
      }
      if (round.heapBytes() > heapLimitBytes) {
        return null;
      }
    }
    for (Mutation receipt : store.receipts().all()) {
      if (receipt.version() > head.since()) {
        round.addReceipt(receipt);
      }
    }
    store.clientSlots().copy(head.since()).forEach(round::addReceipt);
    return round;
  }
}
