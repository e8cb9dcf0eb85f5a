package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValkeyConnectionTest {
  @ParameterizedTest
  @CsvSource({
    "$3|abc|, SUCCESS",
    "$3|abc, INCOMPLETE",
    "$, INCOMPLETE",
    "$-1|, UNEXPECTED",
    "+OK|, INCOMPLETE",
    "+OK|:3, INCOMPLETE",
    "+OK|:3|, SUCCESS",
    "+OK|:5|, SUCCESS",
    "+OK|:2|, UNEXPECTED",
    "+OK|:3|+, UNEXPECTED",
    "+OK|-ERR|, UNEXPECTED",
    "-LOADING|, UNEXPECTED"
  })
  void onlyAValueOrAReplicatedWriteIsASuccess(String lines, ValkeyConnection.Received expected) {
    byte[] bytes = lines.replace("|", "\r\n").getBytes(StandardCharsets.US_ASCII);
    ByteBuffer received = ByteBuffer.allocate(64).put(bytes);
    assertThat(ValkeyConnection.check(received, 3)).isEqualTo(expected);
  }
}
