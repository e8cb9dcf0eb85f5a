package io.quorate.client.call;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.client.http.JsonObject;
import org.junit.jupiter.api.Test;

final class WatermarkTest {
  @Test
  void tooManyAbsentKeysWithoutARevisionSendAllReadsToTheLeader() {
    Watermark watermark = new Watermark(epoch -> {});
    for (int i = 0; i < Watermark.MAX_LEADER_KEYS; i++) {
      assertThat(watermark.minimumFor("key" + i)).isEqualTo(Revision.NONE);
      watermark.onAbsent("key" + i, JsonObject.parse("{}".getBytes(UTF_8)));
      assertThat(watermark.minimumFor("key" + i)).isNull();
    }
    assertThat(watermark.minimumFor("another")).isNull();
  }
}
