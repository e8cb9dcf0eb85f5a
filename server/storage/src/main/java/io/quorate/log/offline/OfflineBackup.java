package io.quorate.log.offline;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.directory.SecuredFile;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Iterator;

/** Creates a snapshot file from the data directory of a stopped node, without changing its data. */
public final class OfflineBackup {

  /**
   * How much of a leader's snapshot is staged during replay. The log records when an install
   * switched to writing in place.
   */
  private static final long HISTORY_BYTES = 1 << 20;

  private final SnapshotFile.Head head;
  private final NodeState state;

  private OfflineBackup(SnapshotFile.Head head, NodeState state) {
    this.head = head;
    this.state = state;
  }

  /**
   * Reads the directory into memory.
   *
   * @throws RefusedException if it is no data directory, is in use, or has no complete state
   */
  public static OfflineBackup read(Path directory)
      throws RefusedException, CorruptionException, IOException {
    Storage storage = FileSystemStorage.forOwner(directory);
    try {
      DirectoryIdentity identity = DataDirectory.identity(storage);
      if (identity == null) {
        throw new RefusedException(directory + " is empty; name a node's DATA_DIR");
      }
      if (!storage.lock()) {
        throw new RefusedException(
            directory + " is in use; stop its node, or download /v1/snapshot from it");
      }
      NodeState state = new NodeState(HISTORY_BYTES);
      new Recovery(storage, identity.incarnation(), state.replay())
          .run(LogSeal.read(storage, identity.incarnation()));
      state.attach(Disk.NONE);
      if (state.isUninitialised() || !state.isIntact()) {
        throw new RefusedException(
            directory + " has not received all data from its leader; use another node's DATA_DIR");
      }
      state.store().setClockOffset(identity.clockOffsetMillis());
      SnapshotFile.Head head =
          SnapshotFile.Head.ofBackup(
              identity.incarnation(),
              identity.minWriteQuorum(),
              state.head(),
              SecuredFile.read(storage));
      // A restored directory has no membership until its node has joined a cluster.
      return new OfflineBackup(
          head.members().isEmpty() ? head.withMembers(Restore.membersOfBackup(directory)) : head,
          state);
    } finally {
      storage.close();
    }
  }

  /** Writes the snapshot. May be called only once. */
  public SnapshotFile.Summary writeTo(WritableByteChannel out) throws IOException {
    var writer = new SnapshotFile.Writer(head);
    long bytes = write(writer.bytes(), out);
    for (Iterator<Mutation> entries = state.store().copy(Long.MAX_VALUE); entries.hasNext(); ) {
      if (writer.add(entries.next())) {
        bytes += write(writer.bytes(), out);
      }
    }
    bytes += write(writer.end(0), out);
    return new SnapshotFile.Summary(head, writer.entries(), bytes, 0);
  }

  private static int write(ByteBuffer part, WritableByteChannel out) throws IOException {
    int bytes = part.remaining();
    while (part.hasRemaining()) {
      out.write(part);
    }
    return bytes;
  }
}
