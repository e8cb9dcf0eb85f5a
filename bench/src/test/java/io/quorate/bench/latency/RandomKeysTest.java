package io.quorate.bench.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.bench.peers.LargeLoad;
import io.quorate.bench.peers.Wire;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.workload.Workload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RandomKeysTest {
  private static final int KEYS = 1_000_000;

  @ParameterizedTest
  @EnumSource(Subject.class)
  void requestsFromTemplatesEqualThoseEncodedForTheirKeys(Subject subject) {
    Wire wire = subject.wire(1);
    Workload workload = Workload.uniform(1, KEYS, RandomKeys.VALUE_BYTES);
    try (HttpClient client = new HttpClient()) {
      RandomKeys protocol = new RandomKeys(client, wire, workload);
      ByteBuf out = Unpooled.buffer();
      protocol.encodeRead(0, 77, out);
      assertThat(ByteBufUtil.getBytes(out)).isEqualTo(wire.read(LargeLoad.key(77, KEYS)));

      protocol.encodeWrite(5, out.clear());
      String value = "x".repeat(RandomKeys.VALUE_BYTES);
      assertThat(ByteBufUtil.getBytes(out))
          .isEqualTo(wire.write(LargeLoad.key(workload.key(5), KEYS), value));
    }
  }
}
