package io.quorate.client.call;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.JsonObject;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErrorCodesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"status":404,"detail":"this node has no such key"}                | no_such_key
          {"status":404,"detail":"version 1.2 was never assigned"}           | no_such_write
          {"status":503,"detail":"9 watches are open, which is the limit"}   | too_many_watches
          {"status":400,"detail":"Idempotency-Key: has a space"}             | sequence_unsupported
          {"status":409,"sequence":"ahead"}                                  | sequence_ahead
          {"status":409,"counter":"overflow"}                                | overflow
          {"status":409,"unsupported":true}                                  | feature_unavailable
          {"status":412,"queued":true}                                       | still_queued
          {"status":412,"no_such_lease":true}                                | no_such_lease
          {"status":429,"too_many_idempotency_keys":true}                    | too_many_idempotency_keys
          {"status":412,"detail":"there is no such key"}                     |
          {"status":404,"detail":"no route","code":7}                        |
          {"status":404,"detail":"nothing at /no such key","code":"not_found"} | not_found
          """)
  void codeIsInferredOnlyIfTheNodeSendsNone(String problem, @Nullable String code) {
    assertThat(ErrorCodes.of(JsonObject.parse(problem.getBytes(UTF_8)))).isEqualTo(code);
  }
}
