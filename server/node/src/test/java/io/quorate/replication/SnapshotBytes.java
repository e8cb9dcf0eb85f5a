package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.Mutation;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.peer.format.Bytes;
import io.quorate.replication.api.SnapshotStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The bytes of a snapshot as they were received. */
public final class SnapshotBytes {

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  /** The parsed snapshot. */
  public record Read(SnapshotFile.Summary summary, List<Mutation> entries) {}

  /** Begins the stream, reads all of it and closes it. */
  static SnapshotBytes of(SnapshotStream stream) {
    if (!ThreeNodes.join(stream.begin(ThreeNodes.TIMEOUT_NANOS))) {
      throw new AssertionError("there was no state at one version in time");
    }
    return rest(stream);
  }

  /** The same for a stream that has begun. */
  static SnapshotBytes rest(SnapshotStream stream) {
    SnapshotBytes all = new SnapshotBytes();
    for (ByteBuf part = part(stream.next()); part != null; part = part(stream.next())) {
      all.add(drain(part));
    }
    stream.close();
    return all;
  }

  private static @Nullable ByteBuf part(CompletionStage<@Nullable ByteBuf> pending) {
    return ThreeNodes.join(pending);
  }

  /** The bytes of a part. Releases the part. */
  public static byte[] drain(@Nullable ByteBuf part) {
    ByteBuf buffer = Objects.requireNonNull(part, "the stream has ended");
    byte[] bytes = Bytes.readBytes(buffer, buffer.readableBytes());
    buffer.release();
    return bytes;
  }

  public void add(byte @Nullable [] part) {
    bytes.writeBytes(Objects.requireNonNull(part, "the stream has ended"));
  }

  public int size() {
    return bytes.size();
  }

  byte[] array() {
    return bytes.toByteArray();
  }

  /** A copy in which one bit of this byte is flipped. */
  public SnapshotBytes flipped(int index) {
    byte[] altered = array();
    altered[index] ^= 4;
    SnapshotBytes flipped = new SnapshotBytes();
    flipped.add(altered);
    return flipped;
  }

  /** Reads the bytes as a node does that is restored from them. */
  public Read read() throws CorruptionException, IOException {
    List<Mutation> entries = new ArrayList<>();
    SnapshotFile.Summary summary =
        SnapshotFile.read(
            "received",
            Channels.newChannel(new ByteArrayInputStream(array())),
            new SnapshotFile.Visitor() {
              @Override
              public void head(SnapshotFile.Head head) {}

              @Override
              public void entry(Mutation mutation) {
                entries.add(mutation);
              }
            });
    return new Read(summary, entries);
  }
}
