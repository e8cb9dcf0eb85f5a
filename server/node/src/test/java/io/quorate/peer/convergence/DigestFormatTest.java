package io.quorate.peer.convergence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Store;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The messages that describe what nodes hold, for comparing them. */
final class DigestFormatTest {

  private static final Leadership LEADERSHIP = new Leadership(3, -9);

  private final Store store = store();

  private static Store store() {
    NodeState state = new NodeState(1 << 20);
    state.replay().checkpointEntry(new Mutation(Key.of("k"), new byte[] {1, 2}, 3, 7));
    return state.store();
  }

  private ByteBuf sums() {
    ByteBuf out = Unpooled.buffer();
    DigestFormat.writeSums(out, BucketSums.of(LEADERSHIP, StoreDigester.of(store), 6, 7));
    return out;
  }

  @Test
  void sumsAreReadAsTheyWereWritten() {
    assertThat(DigestFormat.readSums(sums()))
        .isEqualTo(BucketSums.of(LEADERSHIP, StoreDigester.of(store), 6, 7));
  }

  @Test
  void messageOfWrongLengthIsRefused() {
    assertOtherLengthsRefused(sums(), DigestFormat::readSums);
  }

  private static void assertOtherLengthsRefused(ByteBuf body, Function<ByteBuf, ?> reader) {
    for (int length = 0; length < body.readableBytes(); length++) {
      ByteBuf cut = body.slice(0, length);
      assertThatThrownBy(() -> reader.apply(cut)).isInstanceOf(CorruptedFrameException.class);
    }
    ByteBuf longer = body.copy().writeByte(0);
    assertThatThrownBy(() -> reader.apply(longer)).isInstanceOf(CorruptedFrameException.class);
  }
}
