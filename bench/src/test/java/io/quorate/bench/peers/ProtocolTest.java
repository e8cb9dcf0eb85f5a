package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.peers.Protocol.Received;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProtocolTest {
  private static final String HTTP_RESPONSE =
      "HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\nContent-Length: 12\r\n\r\n{\"acks\": 10}";

  private final HttpWrites http = HttpWrites.puts(8_080, 1, 64);
  private final ValkeySets valkey = new ValkeySets(3, 64);

  @Test
  void requestsContainKeyQuorumAndValue() {
    assertThat(text(http.requests().get(7)))
        .startsWith("PUT /v1/kv/key-0007?w=1 HTTP/1.1\r\n")
        .contains("\r\nContent-Length: 64\r\n")
        .endsWith("\r\n\r\n" + "x".repeat(64));
    assertThat(text(valkey.requests().get(7)))
        .startsWith("*3\r\n$3\r\nSET\r\n$8\r\nkey-0007\r\n$64\r\nxxx")
        .endsWith("xxx\r\n*3\r\n$4\r\nWAIT\r\n$1\r\n3\r\n$4\r\n5000\r\n");
  }

  @Test
  void successRequiresTheCompleteResponse() {
    for (int length = 0; length < HTTP_RESPONSE.length(); length++) {
      assertThat(http.read(received(HTTP_RESPONSE.substring(0, length))))
          .isEqualTo(Received.INCOMPLETE);
    }
    assertThat(http.read(received(HTTP_RESPONSE))).isEqualTo(Received.SUCCESS);
    for (String part : new String[] {"", "+", "+OK\r\n", "+OK\r\n:", "+OK\r\n:3", "+OK\r\n:3\r"}) {
      assertThat(valkey.read(received(part))).isEqualTo(Received.INCOMPLETE);
    }
    assertThat(valkey.read(received("+OK\r\n:3\r\n"))).isEqualTo(Received.SUCCESS);
    assertThat(valkey.read(received("+OK\r\n:5\r\n"))).isEqualTo(Received.SUCCESS);
  }

  @Test
  void httpResponsesMayHaveTheirFieldsElsewhereEachTime() {
    String short200 = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    for (String response : new String[] {HTTP_RESPONSE, short200, HTTP_RESPONSE, short200}) {
      assertThat(http.read(received(response))).isEqualTo(Received.SUCCESS);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\nmore",
        "+OK\r\n:3\r\n nonsense"
      })
  void anyOtherHttpResponseIsWrong(String response) {
    assertThat(http.read(received(response))).isEqualTo(Received.UNEXPECTED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "+OK\r\n:2\r\n",
        "+OK\r\n:3\r\n+",
        "-READONLY You can't write against a read only replica.\r\n:0\r\n",
        "+OK\r\n-ERR\r\n"
      })
  void errorOrTooFewReplicasIsWrong(String response) {
    assertThat(valkey.read(received(response))).isEqualTo(Received.UNEXPECTED);
  }

  private static String text(ByteBuffer request) {
    return StandardCharsets.US_ASCII.decode(request.duplicate()).toString();
  }

  private static ByteBuffer received(String text) {
    return ByteBuffer.allocate(1_024).put(text.getBytes(StandardCharsets.US_ASCII));
  }
}
