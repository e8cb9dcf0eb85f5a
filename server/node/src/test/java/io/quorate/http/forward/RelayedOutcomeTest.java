package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.RequestOutcome;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RelayedOutcomeTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          507 | {"status":507,"code":"disk_full"}                 | DISK_FULL
          503 | {"more":{"code":"no_lease"},"code":"not_leading"} | NOT_LEADING
          503 | {"outcome":"unknown","code":"outcome_unknown"}    | UNKNOWN
          503 | {"outcome":"unknown"}                             | UNKNOWN
          503 | {"outcome":"unknown","code":"of_a_later_release"} | UNKNOWN
          503 | {"outcome":"not_applied"}                         | UNAVAILABLE
          503 | <html>                                            | UNAVAILABLE
          200 | {"code":"disk_full"}                              | OK
          """)
  void relayedErrorIsCountedByItsCodeOrElseByItsStatus(
      int status, String text, RequestOutcome expected) {
    ByteBuf body = Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);

    assertThat(RelayedOutcome.of(HttpResponseStatus.valueOf(status), body)).isEqualTo(expected);
    assertThat(body.toString(StandardCharsets.UTF_8)).isEqualTo(text);
  }
}
