package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.peer.format.Bytes;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Writes batches of mutations. The leader encoded each mutation once, when it assigned the version.
 * As long as the leader still holds those bytes, they are copied for every follower, however its
 * batches are divided, and in one piece where versions are consecutive. Owned by the leader's loop.
 */
public final class BatchEncoder {

  private final Supplier<LeaderHandle> leader;
  private final Executor loop;

  /** The mutations that {@link #encodeShared} encoded last in this turn of the loop. */
  private List<Mutation> shared = List.of();

  private ByteBuf sharedBytes = Unpooled.EMPTY_BUFFER;

  /** The batch that is being written. */
  private ByteBuf batch = Unpooled.EMPTY_BUFFER;

  private final MutationCodec.Sink sink =
      (array, offset, bytes) -> batch.writeBytes(array, offset, bytes);

  public BatchEncoder(Supplier<LeaderHandle> leader, Executor loop) {
    this.leader = leader;
    this.loop = loop;
  }

  /**
   * As {@link #encode}, into a buffer that the caller must release. Senders that send the same
   * mutations in one turn of the loop share it.
   *
   * @param bytes the encoded size
   */
  ByteBuf encodeShared(List<Mutation> mutations, int bytes) {
    if (!mutations.equals(shared)) {
      dropShared();
      loop.execute(this::dropShared);
      sharedBytes = ByteBufAllocator.DEFAULT.buffer(bytes);
      encode(mutations, sharedBytes);
      shared = mutations;
    }
    return sharedBytes.slice().retain();
  }

  private void dropShared() {
    sharedBytes.release();
    sharedBytes = Unpooled.EMPTY_BUFFER;
    shared = List.of();
  }

  /** Writes mutations of the current leadership in the format of {@link Bytes}. */
  public void encode(List<Mutation> mutations, ByteBuf out) {
    out.writeInt(mutations.size());
    batch = out;
    int begin = 0;
    while (begin < mutations.size()) {
      int end = endOfRun(mutations, begin);
      long first = mutations.get(begin).version();
      if (!leader.get().replicator().encoded(first, first + end - begin - 1, sink)) {
        mutations.subList(begin, end).forEach(mutation -> Bytes.writeMutation(out, mutation));
      }
      begin = end;
    }
  }

  /** The index after the last of the consecutive versions from {@code begin} on. */
  private static int endOfRun(List<Mutation> mutations, int begin) {
    int end = begin + 1;
    while (end < mutations.size()
        && mutations.get(end).version() == mutations.get(end - 1).version() + 1) {
      end++;
    }
    return end;
  }
}
