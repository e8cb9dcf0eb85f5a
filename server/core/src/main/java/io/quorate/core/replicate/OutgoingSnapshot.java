package io.quorate.core.replicate;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.SnapshotReader;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot on its way to one follower. Chunks are kept until they are acknowledged, so that the
 * transfer can resume after a link reset. As in TCP's slow start, one chunk is in flight at first
 * and one more with each reply, so no single step reads a whole window from the store.
 */
public final class OutgoingSnapshot {

  private final SnapshotReader reader;

  /** The chunks that were sent in this session and are not acknowledged, in order. */
  private final ArrayDeque<SnapshotChunk> inFlight = new ArrayDeque<>();

  /**
   * The chunks after {@link #inFlight} that were read already, in order: those lost with an earlier
   * session, and one that waits to be sent.
   */
  private final ArrayDeque<SnapshotChunk> unsent = new ArrayDeque<>();

  private long inFlightBytes;

  /** How many replies this session has received. */
  private int replies;

  /** The process that has acknowledged the latest chunk; null before the first. */
  private @Nullable ProcessIdentity acknowledgedBy;

  public OutgoingSnapshot(SnapshotReader reader) {
    this.reader = reader;
  }

  SnapshotHead head() {
    return reader.head();
  }

  /** As {@link SnapshotReader#tombstonesNeededAbove}. */
  long tombstonesNeededAbove() {
    return reader.tombstonesNeededAbove();
  }

  /** As {@link SnapshotReader#onAppended}. */
  int onAppended(List<Mutation> write) {
    return reader.onAppended(write);
  }

  /** As {@link SnapshotReader#reread}. */
  void reread(List<Key> keys) {
    reader.reread(keys);
  }

  /** As {@link SnapshotReader#heapBytes}. The follower's window covers the chunks. */
  long heapBytes() {
    return reader.heapBytes();
  }

  /** As {@link SnapshotReader#setHeapLimit}. */
  void setHeapLimit(long bytes) {
    reader.setHeapLimit(bytes);
  }

  /** As {@link SnapshotReader#hasFallenBehind}. */
  boolean hasFallenBehind() {
    return reader.hasFallenBehind();
  }

  /** Whether another chunk may be sent within these limits. One may always be in flight. */
  boolean maySend(int maxChunks, long maxBytes) {
    return inFlight.isEmpty()
        || (!inFlight.getLast().last()
            && inFlight.size() < Math.min(maxChunks, replies + 1)
            && inFlightBytes < maxBytes);
  }

  /** Reads the next chunk without sending it, and returns whether it ends the snapshot. */
  boolean isNextChunkLast(ProcessIdentity process) {
    if (unsent.isEmpty()) {
      unsent.add(reader.nextChunk(process));
    }
    return unsent.getFirst().last();
  }

  /** The next chunk, which is in flight from now on. */
  SnapshotChunk nextChunk(ProcessIdentity process) {
    SnapshotChunk read = unsent.poll();
    SnapshotChunk chunk =
        read == null
            ? reader.nextChunk(process)
            : new SnapshotChunk(head(), process, read.number(), read.last(), read.mutations());
    inFlight.add(chunk);
    inFlightBytes += sizeBytes(chunk);
    return chunk;
  }

  /** Compares identity: if a chunk was sent again, only the reply to the later copy counts. */
  @SuppressWarnings("ReferenceEquality")
  boolean isInFlight(SnapshotChunk chunk) {
    return inFlight.stream().anyMatch(sent -> sent == chunk);
  }

  /** The follower has accepted this chunk, and so all before it. */
  void acknowledge(SnapshotChunk chunk) {
    acknowledgedBy = chunk.process();
    replies++;
    while (!inFlight.isEmpty() && inFlight.getFirst().number() <= chunk.number()) {
      inFlightBytes -= sizeBytes(inFlight.remove());
    }
  }

  /**
   * Continues in a new session with the chunk that the follower expects. On a slow disk, a process
   * may report an earlier chunk than it has acknowledged.
   *
   * @return false if that chunk is not available, which makes this snapshot useless
   */
  boolean rewindTo(int number, ProcessIdentity process) {
    while (!inFlight.isEmpty()) {
      unsent.addFirst(inFlight.removeLast());
    }
    inFlightBytes = 0;
    replies = 0;
    unsent.removeIf(chunk -> chunk.number() < number);
    int first = unsent.isEmpty() ? reader.number() + 1 : unsent.getFirst().number();
    return number == first || (number < first && process.equals(acknowledgedBy));
  }

  static long sizeBytes(SnapshotChunk chunk) {
    return chunk.mutations().stream().mapToLong(Mutation::sizeBytes).sum();
  }
}
