package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.NodeMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The size of a batch while the accept queue is never empty. */
final class AcceptBatchesTest {
  private static final long MIB = 1 << 20;

  @Test
  void batchIsBounded() {
    assertThat(batch(handle(limit(10_000, NodeMemory.unlimited())))).isEqualTo(1024);
  }

  @Test
  void connectionsThatWaitForAnotherEventLoopCountTowardsTheLimit() {
    ConnectionLimit limit = limit(100, NodeMemory.unlimited());
    RecvByteBufAllocator.ExtendedHandle handle = handle(limit);
    assertThat(batch(handle)).isEqualTo(100);

    assertThat(batch(handle)).as("a transport always accepts one").isEqualTo(1);

    for (int initialized = 0; initialized < 101; initialized++) {
      limit.accept(new EmbeddedChannel());
    }
    assertThat(batch(handle)).isEqualTo(16);
  }

  @Test
  void batchIsNoLargerThanTheMemoryAllows() {
    var plan = new MemoryPlan(16 * MIB, 64 * MIB, 32 * MIB, MIB, Set.of());
    ConnectionLimit limit = limit(1_000_000, new NodeMemory(plan));
    List<EmbeddedChannel> open = new ArrayList<>();
    do {
      open.add(new EmbeddedChannel());
    } while (limit.accept(open.get(open.size() - 1)));
    assertThat(batch(handle(limit))).isEqualTo(16);

    open.subList(0, 100).forEach(EmbeddedChannel::close);

    assertThat(batch(handle(limit))).isBetween(50, 100);
  }

  private static ConnectionLimit limit(int connections, NodeMemory memory) {
    return new ConnectionLimit(connections, memory, () -> false, new HttpCounts());
  }

  private static RecvByteBufAllocator.ExtendedHandle handle(ConnectionLimit limit) {
    return new AcceptBatches(limit).newHandle();
  }

  private static int batch(RecvByteBufAllocator.ExtendedHandle handle) {
    handle.reset(new EmbeddedChannel().config());
    int size = 1;
    while (handle.continueReading()) {
      size++;
    }
    return size;
  }
}
