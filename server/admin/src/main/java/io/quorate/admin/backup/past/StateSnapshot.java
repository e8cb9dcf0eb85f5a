package io.quorate.admin.backup.past;

import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.StateHead;
import io.quorate.log.snapshot.SnapshotFile;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Iterator;
import java.util.Objects;

/** A folder's state of all keys, encoded as a snapshot file while it is read. */
public final class StateSnapshot implements ReadableByteChannel {

  private final SnapshotFile.Writer writer;
  private final Iterator<Mutation> entries;
  private final int minWriteQuorum;
  private ByteBuffer part;
  private boolean ended;

  public StateSnapshot(PastState state) {
    SnapshotFile.Head base = Objects.requireNonNull(state.baseHead());
    RecordedRun run = Objects.requireNonNull(state.run().recorded());
    StateHead head =
        run.lineageAt(state.revision().version()).headAt(state.revision()).orElseThrow();
    PastCluster cluster = PastCluster.of(state);
    this.minWriteQuorum = base.minWriteQuorum();
    this.writer =
        new SnapshotFile.Writer(
            new SnapshotFile.Head(
                base.incarnation(),
                minWriteQuorum,
                0,
                head,
                cluster.members(),
                cluster.unsecuredStart()));
    this.entries = state.entries().values().iterator();
    this.part = writer.bytes();
  }

  @Override
  public int read(ByteBuffer target) {
    if (!part.hasRemaining()) {
      if (ended) {
        return -1;
      }
      part = nextPart();
    }
    int bytes = Math.min(target.remaining(), part.remaining());
    target.put(part.slice(part.position(), bytes));
    part.position(part.position() + bytes);
    return bytes;
  }

  private ByteBuffer nextPart() {
    while (entries.hasNext()) {
      if (writer.add(toEntry(entries.next()))) {
        return writer.bytes();
      }
    }
    ended = true;
    return writer.end(0);
  }

  /**
   * Events lack the {@code w} with which a value is deleted when it expires. With 0, a failover
   * could bring an expired value back.
   */
  private Mutation toEntry(Mutation write) {
    Attributes known = write.attributes();
    int required = Math.max(known.required(), minWriteQuorum);
    Attributes attributes = Attributes.NONE;
    if (known.lease() != null) {
      attributes = Attributes.leased(required, known.lease());
    } else if (known.expiresAtMillis() != 0) {
      attributes = Attributes.expiring(required, known.expiresAtMillis(), known.graceMillis());
    }
    return new Mutation(write.key(), write.value(), write.epoch(), write.version(), attributes);
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public void close() {}
}
