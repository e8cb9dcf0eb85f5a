package io.quorate.replication.api;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.memory.MemoryAccount;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cache of encoded watch events. Each event is encoded once for all watches of a node, and cached
 * up to a size limit. Two maps decide which texts are evicted first:
 *
 * <pre>
 *  idle:   no watch is in the middle of it   | oldest ... newest |  evicted first
 *  inUse: a watch has received a part of it | oldest ... newest |  evicted if none is idle
 * </pre>
 *
 * Only a watch that is behind can still need an idle text, so their number limits the idle texts. A
 * text that is cached in vain outlives young collections, and makes the heap grow.
 *
 * <p>An evicted text is encoded again for the next watch that reaches its event. A watch that was
 * in the middle of it ends, and its client reconnects for the complete event. If many readers
 * compete for a small cache, encoding the text again for each piece would cost a large text for
 * every small piece. Owned by the node's loop, whatever its role.
 */
public final class EventTexts {

  /** Maximum number of bytes that a watch sends at a time. A larger event is sent in pieces. */
  public static final int PART_BYTES = 8 << 10;

  /** Encodes events for clients. */
  @FunctionalInterface
  public interface Format {

    /** An event as clients read it. */
    byte[] text(Mutation event);

    /**
     * The same in pieces, for an event that is too large to encode at once; null for any other. A
     * piece has at most {@code maxBytes} bytes, and may be empty.
     */
    default @Nullable Iterator<byte[]> pieces(Mutation event, int maxBytes) {
      return null;
    }
  }

  /** A write has two texts if its batch ends with it for some watches only. */
  private record Id(Revision event, boolean more) {}

  /** The text of one event. Callers may keep it, but not its bytes. */
  public static final class Text {

    private final Id id;

    /** Null once evicted, and for a large event. */
    private byte @Nullable [] bytes;

    /** A large event, which each watch encodes in its own pieces; null once evicted. */
    private @Nullable Mutation large;

    /** The bytes that this text counts towards the limit. */
    private final long cost;

    /** The number of watches that have sent a part of this text. */
    private int readers;

    private Text(Id id, byte[] bytes) {
      this.id = id;
      this.bytes = bytes;
      this.cost = OVERHEAD_BYTES + bytes.length;
    }

    private Text(Id id, Mutation large) {
      this.id = id;
      this.large = large;
      this.cost = OVERHEAD_BYTES + large.sizeBytes();
    }

    public Revision event() {
      return id.event();
    }

    /** Not to be modified; null once evicted, and for a large event. */
    public byte @Nullable [] bytes() {
      return bytes;
    }

    public boolean isEvicted() {
      return bytes == null && large == null;
    }
  }

  /** Approximate cost of a text beyond its bytes. */
  private static final long OVERHEAD_BYTES = 200;

  /** The idle texts that are kept for each watch that is behind. */
  private static final long IDLE_BYTES_PER_WATCH = 1 << 20;

  private final Format format;

  private final Map<Id, Text> idle = new LinkedHashMap<>();
  private final Map<Id, Text> inUse = new LinkedHashMap<>();

  /** The cost of the texts in {@link #idle}. */
  private long idleBytes;

  /** Charged with the cost of all texts in both maps. */
  private final MemoryAccount memory;

  /**
   * Starts empty.
   *
   * @param memory for all texts together; the newest is kept however large it is
   */
  public EventTexts(Format format, MemoryAccount memory) {
    this.format = format;
    this.memory = memory;
  }

  /**
   * The line that names the revision before a batch. It differs between watches, so it is no part
   * of a shared text. {@code EventSource} ignores this field.
   */
  public static byte[] beforeBatchLine(Revision revision) {
    return ("before_batch: " + revision + "\n").getBytes(StandardCharsets.UTF_8);
  }

  public long heldBytes() {
    return memory.usedBytes();
  }

  /**
   * The text of a write that the feed holds. It stays cached at least until the next call.
   *
   * @param more whether the watch gets another event of the same batch
   * @param othersBehind how many other watches have not seen all published writes
   */
  public Text of(Revision event, boolean more, Feed feed, int othersBehind) {
    Id id = new Id(event, more);
    Text cached = idle.get(id);
    if (cached == null) {
      cached = inUse.get(id);
    }
    if (cached != null) {
      return cached;
    }
    Mutation write = feed.read(event);
    if (write == null) {
      throw new IllegalStateException(event + " is not in the feed");
    }
    if (!more) {
      write = write.asEndOfBatch();
    }
    trimIdle(othersBehind * IDLE_BYTES_PER_WATCH);
    return add(
        format.pieces(write, PART_BYTES) == null
            ? new Text(id, format.text(write))
            : new Text(id, write));
  }

  /** Pieces of a large text, for one watch; null for any other text. */
  public @Nullable Iterator<byte[]> pieces(Text text) {
    Mutation large = text.large;
    return large == null ? null : format.pieces(large, PART_BYTES);
  }

  private Text add(Text text) {
    while (!memory.fits(text.cost) && !(idle.isEmpty() && inUse.isEmpty())) {
      evictOldest(idle.isEmpty() ? inUse : idle);
    }
    memory.add(text.cost);
    addIdle(text);
    return text;
  }

  private void addIdle(Text text) {
    idle.put(text.id, text);
    idleBytes += text.cost;
  }

  private boolean removeIdle(Text text) {
    boolean removed = idle.remove(text.id, text);
    idleBytes -= removed ? text.cost : 0;
    return removed;
  }

  private void trimIdle(long maxBytes) {
    while (idleBytes > maxBytes) {
      evictOldest(idle);
    }
  }

  private void evictOldest(Map<Id, Text> from) {
    Text oldest = from.values().iterator().next();
    if (!removeIdle(oldest)) {
      inUse.remove(oldest.id);
    }
    memory.release(oldest.cost);
    oldest.bytes = null;
    oldest.large = null;
  }

  /** A watch has begun to send the text in pieces. */
  public void begin(Text text) {
    text.readers++;
    if (removeIdle(text)) {
      inUse.put(text.id, text);
    }
  }

  /** A watch no longer sends the text in pieces. */
  public void end(Text text) {
    text.readers--;
    if (text.readers == 0 && inUse.remove(text.id, text)) {
      addIdle(text);
    }
  }

  /** Evicts all idle texts, because nobody watches any more. */
  public void clear() {
    trimIdle(0);
  }
}
