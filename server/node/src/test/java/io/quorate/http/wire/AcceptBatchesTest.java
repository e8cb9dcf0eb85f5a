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
    assertThat(new Listener(limit(10_000, NodeMemory.unlimited())).batch()).isEqualTo(1024);
  }

  @Test
  void connectionsThatWaitForAnotherEventLoopCountTowardsTheLimit() throws Exception {
    ConnectionLimit limit = limit(100, NodeMemory.unlimited());
    var listener = new Listener(limit);
    assertThat(listener.batch()).isEqualTo(100);

    assertThat(listener.batch()).as("a transport always accepts one").isEqualTo(1);

    for (EmbeddedChannel connection : listener.accepted) {
      connection.register();
      limit.accept(connection);
    }
    assertThat(listener.batch()).isEqualTo(16);
  }

  @Test
  void connectionsThatFailBeforeTheyAreCountedFreeTheirSlots() {
    var listener = new Listener(limit(100, NodeMemory.unlimited()));
    assertThat(listener.batch()).isEqualTo(100);

    // ServerBootstrap does this if it cannot hand a connection over.
    listener.accepted.forEach(connection -> connection.unsafe().closeForcibly());

    assertThat(listener.batch()).isEqualTo(100);
  }

  @Test
  void batchIsNoLargerThanTheMemoryAllows() {
    var plan = new MemoryPlan(16 * MIB, 64 * MIB, 32 * MIB, MIB, Set.of());
    ConnectionLimit limit = limit(1_000_000, new NodeMemory(plan));
    List<EmbeddedChannel> open = new ArrayList<>();
    do {
      open.add(new EmbeddedChannel());
    } while (limit.accept(open.get(open.size() - 1)));
    assertThat(new Listener(limit).batch()).isEqualTo(16);

    open.subList(0, 100).forEach(EmbeddedChannel::close);

    assertThat(new Listener(limit).batch()).isBetween(50, 100);
  }

  private static ConnectionLimit limit(int connections, NodeMemory memory) {
    return new ConnectionLimit(connections, memory, () -> false, new HttpCounts());
  }

  private static final class Listener {
    final List<EmbeddedChannel> accepted = new ArrayList<>();
    private final EmbeddedChannel channel;
    private final RecvByteBufAllocator.ExtendedHandle handle;

    Listener(ConnectionLimit limit) {
      var batches = new AcceptBatches(limit);
      this.channel = new EmbeddedChannel(batches.handler());
      this.handle = batches.newHandle();
    }

    /** Accepts one batch, and returns its size. */
    int batch() {
      int before = accepted.size();
      handle.reset(channel.config());
      do {
        var connection = new EmbeddedChannel(/* register= */ false, /* hasDisconnect= */ false);
        accepted.add(connection);
        channel.writeInbound(connection);
      } while (handle.continueReading());
      return accepted.size() - before;
    }
  }
}
