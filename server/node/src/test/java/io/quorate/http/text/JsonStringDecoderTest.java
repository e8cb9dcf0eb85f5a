package io.quorate.http.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class JsonStringDecoderTest {

  private static final String[] SPELLINGS = {
    "a",
    "\\\"",
    "\\\\",
    "\\/",
    "\\b\\f\\n\\r\\t",
    "\\u0000",
    "\\u00e9",
    "\\u20AC",
    "é",
    "€",
    "𝄞",
    "\\uD834\\uDd1e",
    "\u007f",
    "\u2028"
  };

  @Test
  void longTextIsDecodedLikeTheJsonParserDoes() throws IOException {
    for (long seed = 1; seed <= 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder json = new StringBuilder("\"");
      for (int left = random.nextInt(40); left > 0; left--) {
        json.append(SPELLINGS[random.nextInt(SPELLINGS.length)]);
      }
      byte[] bytes = json.append("\" ").toString().getBytes(StandardCharsets.UTF_8);
      try (JsonParser parser = JsonText.FACTORY.createParser(bytes)) {
        assertThat(JsonStringDecoder.utf8(bytes, 0))
            .as(json.toString())
            .isEqualTo(parser.nextTextValue().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  @Test
  void halfASurrogatePairIsRefused() {
    for (String half : new String[] {"\\ud834", "\\ud834x", "\\udd1e", "\\ud834\\ud834"}) {
      byte[] json = ("\"" + half + "\"").getBytes(StandardCharsets.UTF_8);
      assertThat(JsonStringDecoder.utf8(json, 0)).as(half).isNull();
    }
  }

  @Test
  void largeBatchIsAcceptedLikeASmallOne() {
    Wire wire = new Wire(new TestLeader(1));
    String value = "v".repeat(100_000);
    String body =
        "[{\"op\": \"put\", \"key\": \"a\", \"value\" : \""
            + value
            + "\\n\"},"
            + " {\"value_base64\":\"/wE=\", \"key\": \"b\", \"op\": \"put\"}]";
    assertThat(wire.callWithBody("POST", "/v1/batch", body).status()).isEqualTo(200);
    assertThat(wire.call("GET", "/v1/kv/a").text().equals(value + "\n")).isTrue();
    assertThat(wire.call("GET", "/v1/kv/b").body()).containsExactly(0xff, 1);
    String broken = body.replace("\\n\"}", "\\x\"}");
    assertThat(wire.callWithBody("POST", "/v1/batch", broken).status()).isEqualTo(400);
  }
}
