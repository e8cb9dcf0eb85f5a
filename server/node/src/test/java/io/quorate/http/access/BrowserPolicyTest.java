package io.quorate.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cluster.HttpUrl;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.HttpOptions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which browser requests a node without tokens serves. */
final class BrowserPolicyTest {
  private static final AllowedOrigins ORIGINS =
      AllowedOrigins.parse("http://app.example:3000")
          .orElseThrow()
          .withOwn(List.of(HttpUrl.parse("http://proxy.example/quorate/").orElseThrow()));

  private final TestLeader leader = new TestLeader(1);

  private ReceivedResponse send(String line, String host, String fields) {
    String head = line + " HTTP/1.1\r\nHost: " + host + "\r\n" + fields.replace(" & ", "\r\n");
    return new Wire(leader, HttpOptions.DEFAULT.with(ORIGINS)).send(head + "\r\n\r\n").response();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1:8080    | Origin: https://other.example                                  | 403
          127.0.0.1:8080    | Origin: http://127.0.0.1:3000 & Sec-Fetch-Site: same-site      | 403
          127.0.0.1:8080    | Origin: null                                                   | 403
          127.0.0.1:8080    | Origin: http://127.0.0.1:8080                                  | 200
          127.0.0.1:8080    | Origin: http://app.example:3000                                | 200
          any.example       | Origin: http://app.example:3000                                | 200
          [::1]:8080        | Origin: http://[::1]:8080                                      | 200
          other.example     | Origin: http://other.example                                   | 403
          other.example     | Origin: http://other.example & X-Forwarded-Host: other.example | 403
          leader:8080       | Origin: http://proxy.example                                   | 200
          leader:8080       | Origin: http://front & X-Forwarded-Host: front                 | 200
          leader:8080       | Origin: https://any.example & Sec-Fetch-Site: same-origin      | 200
          any.example       | Origin: https://any.example & Sec-Fetch-Site: same-origin      | 200
          any.example       | Origin: http://any.example & Via: 1.1 Caddy                    | 200
          any.example       | User-Agent: curl/8                                             | 200
          """)
  void writeNeedsTheOwnPageOrAnAllowedOne(String host, String fields, int status) {
    ReceivedResponse response = send("PUT /v1/kv/k", host, "Content-Length: 0 & " + fields);
    assertThat(response.status()).isEqualTo(status);
    assertThat(leader.lastVersion()).isEqualTo(status == 200 ? 1 : 0);
    assertThat(response.text().contains("ALLOWED_ORIGINS")).isEqualTo(status == 403);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other.example:80       | Accept-Language: en                                     | 403
          other.example.         | Referer: http://other.example./                         | 403
          127.0.0.1.example      | Accept-Language: en                                     | 403
          other.example          | Accept: application/json                                | 200
          localhost:8080         | Accept-Language: en                                     | 200
          host.docker.internal   | Accept-Language: en                                     | 200
          PROXY.example          | Accept-Language: en                                     | 200
          app.example:8080       | Accept-Language: en                                     | 200
          localhost              | Sec-Fetch-Site: cross-site & Sec-Fetch-Mode: no-cors    | 403
          localhost              | Sec-Fetch-Site: cross-site & Sec-Fetch-Mode: navigate   | 200
          localhost              | Sec-Fetch-Site: cross-site & Quorate-Forwarded: true    | 200
          localhost              | Sec-Fetch-Site: cross-site & Referer: http://app.example:3000/a | 200
          """)
  void readNeedsAKnownName(String host, String fields, int status) {
    assertThat(send("GET /v1/status", host, "User-Agent: Mozilla/5.0 & " + fields).status())
        .isEqualTo(status);
    assertThat(send("GET /livez", host, "User-Agent: Mozilla/5.0 & " + fields).status())
        .isEqualTo(200);
  }
}
