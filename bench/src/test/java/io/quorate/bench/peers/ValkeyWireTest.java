package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValkeyWireTest {
  @ParameterizedTest
  @CsvSource({
    "$3|abc|, SUCCESS",
    "$3|abc, INCOMPLETE",
    "$, INCOMPLETE",
    "$-1|, UNEXPECTED",
    "+OK|, INCOMPLETE",
    "+OK|:1|, SUCCESS",
    "+OK|:0|, UNEXPECTED",
    "-LOADING|, UNEXPECTED"
  })
  void onlyAValueOrAReplicatedWriteIsASuccess(String lines, Protocol.Received expected) {
    ByteBuffer received = ByteBuffer.allocate(64).put(Requests.bytes(lines.replace("|", "\r\n")));
    assertThat(ValkeyWire.check(received)).isEqualTo(expected);
  }
}
