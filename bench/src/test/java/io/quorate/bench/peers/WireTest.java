package io.quorate.bench.peers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class WireTest {
  @Test
  void httpWriteNamesAQuorumOnlyIfItHasOne() {
    assertThat(new HttpWire(1, 3).write("key", "value"))
        .asString(US_ASCII)
        .startsWith("PUT /v1/kv/key?w=3 HTTP/1.1\r\n")
        .endsWith("\r\nContent-Length: 5\r\n\r\nvalue");
    assertThat(new HttpWire(1, null).batch(Map.of("key", "value")))
        .asString(US_ASCII)
        .startsWith("POST /v1/batch HTTP/1.1\r\n")
        .endsWith("\r\n\r\n[{\"op\":\"put\",\"key\":\"key\",\"value\":\"value\"}]");
  }

  @Test
  void valkeyWriteWaitsForItsReplicas() {
    String set = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nvalue\r\n";
    String wait = "*3\r\n$4\r\nWAIT\r\n$1\r\n3\r\n$4\r\n5000\r\n";
    assertThat(new ValkeyWire(1, 3).write("key", "value")).asString(US_ASCII).isEqualTo(set + wait);
  }
}
