package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.Random;
import java.util.function.Function;

/** Checks how a reader of messages between nodes handles altered bytes. */
public final class AlteredBodies {

  private static final int ROUNDS = 2_000;

  private AlteredBodies() {}

  /** Every truncated body is refused, and so is one byte too many. */
  public static void expectCutsRefused(ByteBuf body, Function<ByteBuf, ?> reader) {
    for (int length = 0; length < body.readableBytes(); length++) {
      ByteBuf cut = body.copy(0, length);
      assertThatThrownBy(() -> reader.apply(cut))
          .as("cut at %d", length)
          .isInstanceOf(CorruptedFrameException.class);
    }
    ByteBuf tooLong = body.copy().writeByte(0);
    assertThatThrownBy(() -> reader.apply(tooLong)).isInstanceOf(CorruptedFrameException.class);
  }

  /** With any byte altered, the body is either read or refused with the format's own message. */
  public static void expectReadOrRefused(ByteBuf body, Function<ByteBuf, ?> reader) {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int round = 0; round < ROUNDS; round++) {
      ByteBuf altered = body.copy();
      altered.setByte(random.nextInt(altered.readableBytes()), random.nextInt());
      try {
        assertThat(reader.apply(altered)).isNotNull();
      } catch (CorruptedFrameException refused) {
        assertThat(refused).as("seed %d", seed).hasMessageStartingWith("replication format: ");
      }
    }
  }
}
