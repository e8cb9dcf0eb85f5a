package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.JsonValueEncoder;
import io.quorate.http.watch.EventEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class LargeValueTest {

  private static final int LARGE_BYTES = 300_000;
  private static final int PIECE_BYTES = 8 << 10;

  private static String jsonOf(byte[] value) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    JsonValueEncoder pieces = new JsonValueEncoder(value, PIECE_BYTES);
    text.write('{');
    for (byte[] piece = pieces.next(); piece != null; piece = pieces.next()) {
      assertThat(piece.length).isLessThanOrEqualTo(PIECE_BYTES);
      text.writeBytes(piece);
    }
    text.write('}');
    return text.toString(StandardCharsets.UTF_8);
  }

  /** The only field's value. */
  private static String read(String name, String json) throws IOException {
    try (JsonParser parser = JsonText.FACTORY.createParser(json)) {
      assertThat(parser.nextToken()).isEqualTo(JsonToken.START_OBJECT);
      assertThat(parser.nextFieldName()).isEqualTo(name);
      String value = parser.nextTextValue();
      assertThat(parser.nextToken()).isEqualTo(JsonToken.END_OBJECT);
      return value;
    }
  }

  @Test
  void piecesAreFilledWhateverTheValueNeedsOfEscapes() {
    for (String unit : List.of("a", "\"", "\u0000", "\u0085", "\u2028", "𝄞")) {
      assertPiecesAreFilled(unit.repeat(LARGE_BYTES).getBytes(StandardCharsets.UTF_8));
    }
    byte[] binary = new byte[LARGE_BYTES];
    Arrays.fill(binary, (byte) 0xff);
    assertPiecesAreFilled(binary);
  }

  private static void assertPiecesAreFilled(byte[] value) {
    JsonValueEncoder pieces = new JsonValueEncoder(value, PIECE_BYTES);
    int count = 0;
    while (pieces.next() != null) {
      count++;
    }
    int jsonBytes = jsonOf(value).getBytes(StandardCharsets.UTF_8).length;
    assertThat(jsonBytes / count).isGreaterThan(PIECE_BYTES / 2);
  }

  @Test
  void textSurvivesBeingSplitAnywhere() throws IOException {
    int[] characters = "a\"\\\n\u0000\u001f\u007fä\u2028€𝄞".codePoints().toArray();
    for (long seed = 1; seed <= 30; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder drawn = new StringBuilder();
      for (int left = random.nextInt(200_000); left > 0; left--) {
        drawn.appendCodePoint(characters[random.nextInt(characters.length)]);
      }
      String json = jsonOf(drawn.toString().getBytes(StandardCharsets.UTF_8));
      assertThat(read("value", json).contentEquals(drawn)).as("seed %s", seed).isTrue();
    }
  }

  @Test
  void oneNonTextByteMakesTheWholeValueBase64() throws IOException {
    for (int offset : new int[] {0, (64 << 10) - 1, LARGE_BYTES - 1}) {
      byte[] value = new byte[LARGE_BYTES];
      value[offset] = (byte) 0x80;
      assertThat(Base64.getDecoder().decode(read("value_base64", jsonOf(value)))).isEqualTo(value);
    }
  }

  @Test
  void continuationBytesAloneAreNeverTreatedAsText() {
    byte[] value = new byte[LARGE_BYTES];
    Arrays.fill(value, (byte) 0x80);
    value[0] = (byte) 0xf0;
    assertThat(jsonOf(value)).startsWith("{\"value_base64\":");
  }

  @Test
  void largeValueHasTheSameJsonFormAsASmallOne() {
    Wire wire = new Wire(new TestLeader(1));
    wire.put("/v1/kv/k", "\u0001".repeat(LARGE_BYTES));
    ReceivedResponse large = wire.call("GET", "/v1/kv/k", "Accept: application/json");
    String expected =
        "{\"key\":\"k\",\"value\":\""
            + "\\u0001".repeat(LARGE_BYTES)
            + "\",\"version\":1,\"epoch\":1}";
    assertThat(large.text().equals(expected)).isTrue();
    assertThat(large.header("ETag")).isEqualTo("\"1.1\"");
  }

  @Test
  void largeValueIsSentCompletelyBeforeTheNextResponse() {
    Wire wire = new Wire(new TestLeader(1));
    String value = "v".repeat(LARGE_BYTES);
    wire.put("/v1/kv/k", value);
    wire.send(Wire.request("GET", "/v1/kv/k", ""));
    wire.send(Wire.request("GET", "/v1/kv/none", ""));
    List<ReceivedResponse> both = wire.responses();
    assertThat(both.get(0).header("Content-Length")).isEqualTo(Integer.toString(LARGE_BYTES));
    assertThat(both.get(0).text().equals(value)).isTrue();
    assertThat(both.get(1).status()).isEqualTo(404);
  }

  @Test
  void connectionClosesAfterALargeValueIfRequested() {
    Wire wire = new Wire(new TestLeader(1));
    wire.put("/v1/kv/k", "v".repeat(LARGE_BYTES));
    assertThat(wire.call("GET", "/v1/kv/k", "Connection: close").body()).hasSize(LARGE_BYTES);
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void eventWrittenInPiecesIsTheSame() {
    Mutation event = new Mutation(Key.of("k"), new byte[LARGE_BYTES], 3, 17);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    Iterator<byte[]> pieces = EventEncoder.FORMAT.pieces(event, PIECE_BYTES);
    while (pieces != null && pieces.hasNext()) {
      text.writeBytes(pieces.next());
    }
    assertThat(Arrays.equals(text.toByteArray(), EventEncoder.of(event))).isTrue();
  }
}
