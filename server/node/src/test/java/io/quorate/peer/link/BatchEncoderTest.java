package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.Cores;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.TestLimits;
import io.quorate.peer.format.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class BatchEncoderTest {

  private static final int BACKLOG_BYTES = 6_400;
  private static final int WRITES = 200;

  private final List<Mutation> written = new ArrayList<>();
  private final Leader leader =
      Cores.singleNodeLeader(
          new TestLimits()
              .backlogBytes(BACKLOG_BYTES)
              .linkTimeoutNanos(1)
              .heartbeatNanos(1, 1)
              .make());
  private final List<Runnable> endOfTurn = new ArrayList<>();
  private final BatchEncoder encoder = new BatchEncoder(() -> leader, endOfTurn::add);

  BatchEncoderTest() {
    for (int i = 0; i < WRITES; i++) {
      byte[] value = i % 7 == 0 ? null : new byte[i % 50];
      Key key = Key.of("k" + i);
      var request = TestRequests.write(key, value, Condition.NONE, 0, Long.MAX_VALUE, Waiter.NONE);
      leader.writes().propose(request, 0);
      written.add(new Mutation(key, value, leader.leadership().epoch(), leader.lastVersion()));
    }
    assertThat(leader.confirmedVersion()).isEqualTo(WRITES);
  }

  @Test
  void encodedBatchIsTheSameWithOrWithoutTheBacklog() {
    for (long seed = 1; seed <= 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int first = random.nextInt(WRITES);
      List<Mutation> batch =
          new ArrayList<>(written.subList(first, random.nextInt(first, WRITES) + 1));
      if (random.nextBoolean()) {
        Collections.swap(batch, random.nextInt(batch.size()), random.nextInt(batch.size()));
      }
      if (random.nextBoolean()) {
        batch.remove(random.nextInt(batch.size()));
      }
      ByteBuf encoded = Unpooled.buffer();
      encoder.encode(batch, encoded);
      ByteBuf plain = Unpooled.buffer();
      Bytes.writeMutations(plain, batch);
      assertThat(encoded).as("seed %s", seed).isEqualTo(plain);
    }
  }

  @Test
  void equalBatchesOfOneTurnShareTheirBytesUntilAllAreReleased() {
    ByteBuf first = encoder.encodeShared(List.copyOf(written.subList(0, 5)), 0);
    ByteBuf same = encoder.encodeShared(List.copyOf(written.subList(0, 5)), 0);
    ByteBuf other = encoder.encodeShared(written.subList(1, 6), 0);
    endOfTurn.forEach(Runnable::run);

    ByteBuf plain = Unpooled.buffer();
    Bytes.writeMutations(plain, written.subList(0, 5));
    assertThat(same).isEqualTo(plain).isNotEqualTo(other);
    assertThat(first.release()).as("the last reference").isFalse();
    assertThat(same.release()).isTrue();
    assertThat(other.release()).isTrue();
  }

  @Test
  void backlogHoldsOnlySomeOfTheWrites() {
    assertThat(leader.replicator().encoded(WRITES, WRITES, (array, offset, bytes) -> {})).isTrue();
    assertThat(leader.replicator().encoded(1, 1, (array, offset, bytes) -> {})).isFalse();
  }
}
