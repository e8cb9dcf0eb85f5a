package io.quorate.log;

import static io.quorate.log.LogInvariantViolation.check;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.SnapshotInstall;
import io.quorate.core.store.Entry;
import io.quorate.log.LogInvariantViolation.Invariant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rest of a cluster, which never loses a write, and sends its data to one node. */
final class CatchUpSender {

  static final int KEYS = 32;
  static final int VALUE_BYTES = 500;

  private static final ProcessIdentity RECEIVER = new ProcessIdentity(1, 1);

  private final Random random;
  private final Map<Key, Mutation> entries = new TreeMap<>();

  /** The version of each key's last delete. */
  private final Map<Key, Long> deletes = new TreeMap<>();

  /** Writes on their way, in parallel to the snapshot. */
  private final Deque<Mutation> appends = new ArrayDeque<>();

  private final List<Key> unsent = new ArrayList<>();
  private EpochState epoch = new EpochState(new Leadership(1, 1), 0, false, false, List.of());
  private long version;
  private long attempts;
  private @Nullable SnapshotHead head;
  private int number;

  CatchUpSender(Random random) {
    this.random = random;
    for (int key = 0; key < KEYS; key++) {
      write(key);
    }
  }

  private Mutation write(int key) {
    byte[] value = random.nextInt(16) == 0 ? null : new byte[VALUE_BYTES];
    var write = new Mutation(Key.of("k" + key), value, epoch.leadership().epoch(), ++version);
    entries.put(write.key(), write);
    if (value == null) {
      deletes.put(write.key(), version);
    }
    return write;
  }

  void write() {
    Mutation write = write(random.nextInt(KEYS));
    if (appends.size() < KEYS) {
      appends.add(write);
    }
  }

  Leadership leadership() {
    return epoch.leadership();
  }

  /** Elects a leader, and leaves one epoch between for the node's own candidacy. */
  void changeLeader() {
    var next = new Leadership(leadership().epoch() + 2, 1);
    epoch = new EpochState(next, version, false, false, List.of());
    cutLink();
  }

  void cutLink() {
    head = null;
    appends.clear();
  }

  boolean hasAppends() {
    return !appends.isEmpty();
  }

  /** Delivers the oldest append, and returns it if the node has accepted it. */
  @Nullable Mutation append(NodeState node) {
    Mutation write = appends.peek();
    if (write == null
        || !node.epochState().leadership().equals(leadership())
        || !node.votedFor().equals(leadership())
        || node.capacity().checkAppend(List.of(write)) != Fit.FITS) {
      return null;
    }
    node.apply(appends.remove());
    return write;
  }

  /** Sends the next chunk, and returns whether it has completed a snapshot. */
  boolean sendChunk(NodeState node) {
    SnapshotHead sent = head == null ? begin(node) : head;
    Mutation entry = entries.get(unsent.get(number));
    List<Mutation> mutations =
        entry != null && entry.version() > sent.since() ? List.of(entry) : List.of();
    var chunk = new SnapshotChunk(sent, RECEIVER, number, number == KEYS - 1, mutations);
    if (node.capacity().check(chunk) != Fit.FITS) {
      return false;
    }
    if (number == 0) {
      node.incoming().begin(sent);
    }
    // A follower checks each chunk against its install. A candidate keeps its own count.
    SnapshotInstall install = node.incoming().install();
    if (install == null || (node.votedFor().equals(leadership()) && !install.expects(chunk))) {
      cutLink();
      return false;
    }
    node.incoming().receive(chunk);
    number++;
    if (chunk.last()) {
      checkHoldsAllThrough(node, sent.version());
      head = null;
    }
    return chunk.last();
  }

  private SnapshotHead begin(NodeState node) {
    boolean sharesPrefix = !node.epochState().isAbandoned() && random.nextInt(4) > 0;
    if (!node.epochState().leadership().equals(leadership()) && !node.isIntact()) {
      sharesPrefix = false;
    }
    write(random.nextInt(KEYS));
    long since = sharesPrefix ? node.appliedVersion() : 0;
    var begun = new SnapshotHead(leadership(), ++attempts, version, since, 0, epoch);
    head = begun;
    number = 0;
    appends.clear();
    unsent.clear();
    unsent.addAll(entries.keySet());
    Collections.shuffle(unsent, random);
    return begun;
  }

  private void checkHoldsAllThrough(NodeState node, long through) {
    for (Mutation entry : entries.values()) {
      check(
          entry.version() > through || holds(node, entry.key(), entry.version()),
          Invariant.TRANSFER_IS_COMPLETE,
          "lacks " + entry);
    }
  }

  /**
   * Whether the node has this version of the key, or a newer one. A missing key counts if it was
   * deleted since, because its tombstone may be gone.
   */
  boolean holds(NodeState node, Key key, long keyVersion) {
    Entry held = node.store().newest(key);
    if (held != null) {
      return held.version() >= keyVersion;
    }
    return deletes.getOrDefault(key, 0L) >= keyVersion;
  }
}
