package io.quorate.core.state;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest mutations, kept for lagging followers and bounded in bytes. The newest write is always
 * kept complete, however large it is, so followers that are caught up need nothing else. A batch is
 * dropped as a whole, but an older list may have lost its first items. No reader mistakes the
 * remainder for a complete write: followers, snapshots and watches read in version order, so a
 * reader that needs the lost mutations requests a version before the backlog's first, and finds it
 * gone. The remainder still serves readers that already have the lost mutations.
 *
 * <p>The mutations are encoded back to back in chunks, so that a million of them are few objects.
 * Ring buffers indexed by version locate each one. A full chunk is reused once no slot points to
 * it, because allocating arrays of this size would keep the garbage collector busy.
 *
 * <pre>
 *  ring    ... | v: chunk, offset, required, end | v + 1: ... |
 *                     |
 *  chunk   | ... | mutation v | mutation v + 1 | ... | unused |
 * </pre>
 */
public final class Backlog {

  private static final int MAX_CHUNK_BYTES = 256 << 10;

  /**
   * The byte limit is divided into this many chunks. They are small, because one retained mutation
   * pins its whole chunk.
   */
  private static final int CHUNKS = 64;

  /** A power of two. */
  private static final int FIRST_SLOTS = 64;

  /** A flag in {@link #required}, above every quorum. */
  private static final int DEPENDENT = 0x40;

  /** What one slot takes in all rings. */
  private static final int SLOT_BYTES = 17;

  private static final class Chunk {
    final byte[] array;

    /** A view of the array. */
    final ByteBuffer bytes;

    /** How many slots point to this chunk. */
    int versions;

    Chunk(int size) {
      array = new byte[size];
      bytes = ByteBuffer.wrap(array);
    }
  }

  private final long limitBytes;
  private final int chunkBytes;

  /** The chunk that is being written, and where its free part begins. */
  private Chunk chunk = new Chunk(0);

  private int chunkEnd;

  /** A chunk to reuse; null if the next one has to be allocated. */
  private @Nullable Chunk spare;

  /**
   * Slot of version v, in each ring: {@code v & (chunks.length - 1)}. Invariant: null where no
   * mutation is kept.
   */
  private @Nullable Chunk[] chunks = new Chunk[FIRST_SLOTS];

  private int[] offsets = new int[FIRST_SLOTS];

  /** The write's quorum, in follower acknowledgements. */
  private byte[] required = new byte[FIRST_SLOTS];

  /** Bytes of all mutations appended through that slot's version. */
  private long[] endBytes = new long[FIRST_SLOTS];

  /**
   * Oldest version kept. Invariant: first <= last + 1; every mutation appended in [first, last] is
   * kept.
   */
  private long first;

  /** Newest version appended or skipped. */
  private long last;

  /** Where the newest write begins. Nothing from there on is dropped. */
  private long newestBegin;

  /** Version of the newest write's last mutation, which may not be appended yet. */
  private long newestEnd;

  /** No batch has a version above this one, so later mutations are dropped without decoding. */
  private long batchesThrough;

  /** Bytes of all mutations before {@link #first}. */
  private long droppedBytes;

  /** Bytes of all mutations through {@link #last}. */
  private long appendedBytes;

  /** The size of the chunks to which a slot points. */
  private long chunkHeapBytes;

  /**
   * @param base the version before the first one to append
   */
  Backlog(long limitBytes, long base) {
    this.first = base + 1;
    this.last = base;
    this.newestBegin = first;
    this.newestEnd = base;
    this.limitBytes = limitBytes;
    this.chunkBytes = (int) Math.min(MAX_CHUNK_BYTES, limitBytes / CHUNKS);
  }

  public long first() {
    return first;
  }

  public long last() {
    return last;
  }

  public long sizeBytes() {
    return appendedBytes - droppedBytes;
  }

  /** The heap of the chunks and the rings. A chunk may be up to half empty. */
  long heapBytes() {
    return chunkHeapBytes + (long) SLOT_BYTES * chunks.length;
  }

  /**
   * Appends the mutation with the next version, and drops the oldest ones above the limit.
   *
   * @param quorum the write's quorum, at most {@code Membership.MAX_FOLLOWERS}
   */
  void append(Mutation mutation, int quorum) {
    last++;
    assert mutation.version() == last;
    if (last - first >= chunks.length) {
      grow();
    }
    int slot = slot(last);
    encode(mutation, slot);
    required[slot] = (byte) quorum;
    appendedBytes += mutation.sizeBytes();
    endBytes[slot] = appendedBytes;
    if (last > newestEnd) {
      newestBegin = last;
      newestEnd = last + mutation.attributes().mutationsAfter();
      if (newestEnd > last && !mutation.attributes().listed()) {
        batchesThrough = newestEnd;
      }
    }
    trimTo(limitBytes);
  }

  /**
   * Drops the oldest mutations until the rest fits, or only the newest write is left. A batch goes
   * as a whole, because a reader would take its remainder for all of it.
   */
  void trimTo(long maxBytes) {
    while (sizeBytes() > maxBytes && first < newestBegin) {
      long end = first > batchesThrough ? first : first + restOfBatch(first);
      for (; first <= end && first < newestBegin; first++) {
        droppedBytes = endBytes[slot(first)];
        release(first);
      }
    }
  }

  /** Frees this version's slot, and recycles its chunk if that is now unused. */
  private void release(long version) {
    Chunk released = chunks[slot(version)];
    chunks[slot(version)] = null;
    if (released != null) {
      released.versions--;
      if (released.versions == 0) {
        chunkHeapBytes -= released.array.length;
      }
      if (released.versions == 0 && released != chunk && released.array.length == chunkBytes) {
        spare = released;
      }
    }
  }

  private void encode(Mutation mutation, int slot) {
    int bytes = MutationCodec.sizeBytes(mutation);
    if (bytes > chunk.array.length - chunkEnd) {
      beginChunk(bytes);
    }
    MutationCodec.write(chunk.bytes, chunkEnd, mutation);
    if (chunk.versions == 0) {
      chunkHeapBytes += chunk.array.length;
    }
    chunk.versions++;
    chunks[slot] = chunk;
    offsets[slot] = chunkEnd;
    chunkEnd += bytes;
  }

  /** Starts a chunk with a capacity of at least this many bytes. */
  private void beginChunk(int bytes) {
    Chunk free = spare;
    if (free != null && bytes <= chunkBytes) {
      chunk = free;
      spare = null;
    } else {
      chunk = new Chunk(Math.max(bytes, chunkBytes));
    }
    chunkEnd = 0;
  }

  /** Skips all versions through this one: no write has them. */
  void skipTo(long version) {
    while (last < version) {
      last++;
      if (last - first >= chunks.length) {
        grow();
      }
      endBytes[slot(last)] = appendedBytes;
    }
  }

  /** Drops all versions above this one, which must be retained or be the one before the first. */
  void truncateAfter(long version) {
    if (version < last) {
      appendedBytes = endOf(version);
      for (; last > version; last--) {
        if (chunks[slot(last)] == chunk) {
          chunkEnd = offsets[slot(last)];
        }
        release(last);
      }
      newestBegin = Math.min(newestBegin, version);
      newestEnd = version;
    }
  }

  /** Drops everything, and continues after this version. */
  void restart(long version) {
    chunk = new Chunk(0);
    chunkEnd = 0;
    chunkHeapBytes = 0;
    chunks = new Chunk[FIRST_SLOTS];
    offsets = new int[FIRST_SLOTS];
    required = new byte[FIRST_SLOTS];
    endBytes = new long[FIRST_SLOTS];
    first = version + 1;
    last = version;
    newestBegin = first;
    newestEnd = version;
    droppedBytes = appendedBytes;
  }

  public boolean contains(long version) {
    return version >= first && version <= last;
  }

  /** The mutation of this version, or null if it was dropped, skipped or not appended yet. */
  public @Nullable Mutation get(long version) {
    Chunk owner = contains(version) ? chunks[slot(version)] : null;
    return owner == null ? null : MutationCodec.read(owner.bytes, offsets[slot(version)]);
  }

  /** The key of this version's mutation; null where {@link #get} returns null. */
  public @Nullable Key key(long version) {
    Chunk owner = contains(version) ? chunks[slot(version)] : null;
    return owner == null ? null : MutationCodec.readKey(owner.bytes, offsets[slot(version)]);
  }

  /** Whether there is a mutation of this version whose key has this prefix. */
  public boolean keyStartsWith(long version, Key prefix) {
    Chunk owner = contains(version) ? chunks[slot(version)] : null;
    return owner != null
        && MutationCodec.keyStartsWith(owner.bytes, offsets[slot(version)], prefix.bytes());
  }

  /** How many mutations of the same batch follow this version; 0 if the version is not held. */
  public int restOfBatch(long version) {
    Chunk owner = contains(version) ? chunks[slot(version)] : null;
    if (owner == null) {
      return 0;
    }
    Attributes attributes = MutationCodec.readAttributes(owner.bytes, offsets[slot(version)]);
    return attributes.listed() ? 0 : attributes.mutationsAfter();
  }

  /** This mutation and the ones after it in the same write; null unless all are held. */
  public @Nullable List<Mutation> write(Mutation first) {
    int rest = first.attributes().mutationsAfter();
    if (rest == 0) {
      return List.of(first);
    }
    List<Mutation> write = new ArrayList<>();
    write.add(first);
    for (long version = first.version() + 1; version <= first.version() + rest; version++) {
      Mutation next = get(version);
      if (next == null) {
        return null;
      }
      write.add(next);
    }
    return write;
  }

  /** The quorum of the write with this version, which must be retained. */
  public int required(long version) {
    return required[slot(version)] & ~DEPENDENT;
  }

  /** Records that the write with this retained version has read one that may be lost. */
  public void markDependent(long version) {
    required[slot(version)] |= DEPENDENT;
  }

  public boolean isDependent(long version) {
    return (required[slot(version)] & DEPENDENT) != 0;
  }

  /**
   * Passes the mutations from version {@code from} to {@code to} to the sink as {@link
   * MutationCodec}, in as few pieces as possible. Returns false, and passes nothing, if they are
   * not all held.
   */
  public boolean encoded(long from, long to, MutationCodec.Sink sink) {
    if (!contains(from) || !contains(to)) {
      return false;
    }
    for (long version = from; version <= to; version++) {
      Chunk owner = chunks[slot(version)];
      int begin = offsets[slot(version)];
      while (version < to && chunks[slot(version + 1)] == owner) {
        version++;
      }
      if (owner != null) {
        int lastBegin = offsets[slot(version)];
        int end = lastBegin + MutationCodec.sizeBytes(owner.bytes, lastBegin);
        sink.accept(owner.array, begin, end - begin);
      }
    }
    return true;
  }

  /** Bytes of the mutations in (after, through], as far as they are kept. */
  public long bytesBetween(long after, long through) {
    return Math.max(0, endOf(through) - endOf(after));
  }

  private long endOf(long version) {
    return version < first ? droppedBytes : endBytes[slot(Math.min(version, last))];
  }

  private int slot(long version) {
    return (int) version & (chunks.length - 1);
  }

  /** Halves the rings while three quarters of them are unused. */
  void shrinkRings() {
    while (chunks.length > FIRST_SLOTS && last - first < chunks.length / 4) {
      int half = chunks.length / 2;
      for (long version = first; version <= last; version++) {
        move(slot(version), (int) version & (half - 1));
      }
      resizeRings(half);
    }
  }

  private void resizeRings(int slots) {
    chunks = Arrays.copyOf(chunks, slots);
    offsets = Arrays.copyOf(offsets, slots);
    required = Arrays.copyOf(required, slots);
    endBytes = Arrays.copyOf(endBytes, slots);
  }

  private void move(int from, int to) {
    if (to != from) {
      chunks[to] = chunks[from];
      offsets[to] = offsets[from];
      required[to] = required[from];
      endBytes[to] = endBytes[from];
      chunks[from] = null;
    }
  }

  /** Doubles the rings, and moves each version to its new slot. */
  private void grow() {
    int half = chunks.length;
    resizeRings(2 * half);
    for (long version = first; version < last; version++) {
      move((int) version & (half - 1), slot(version));
    }
  }
}
