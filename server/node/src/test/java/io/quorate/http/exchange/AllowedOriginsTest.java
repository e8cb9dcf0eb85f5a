package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CORS headers and preflight requests. */
final class AllowedOriginsTest {

  private static final String PAGE = "Origin: http://page:3000";
  private static final String[] PREFLIGHT = {
    PAGE, "Access-Control-Request-Method: PUT", "Access-Control-Request-Headers: if-match,x-trace"
  };

  private final TestLeader leader = new TestLeader(1);

  private Wire with(String origins) {
    return new Wire(leader, options(origins));
  }

  private static HttpOptions options(String origins) {
    return HttpOptions.DEFAULT.with(AllowedOrigins.parse(origins).orElseThrow());
  }

  private static String allowed(ReceivedResponse response) {
    return response.header("Access-Control-Allow-Origin");
  }

  @Test
  void allowedOriginPassesPreflightAndMayReadHeaders() {
    Wire wire = with("https://other.example, http://page:3000");
    ReceivedResponse preflight = wire.call("OPTIONS", "/v1/kv/k", PREFLIGHT);
    assertThat(preflight.status()).isEqualTo(204);
    assertThat(allowed(preflight)).isEqualTo("http://page:3000");
    assertThat(preflight.header("Access-Control-Allow-Methods")).contains("PUT", "DELETE", "PATCH");
    assertThat(preflight.header("Access-Control-Allow-Headers")).isEqualTo("if-match,x-trace");
    ReceivedResponse written = wire.put("/v1/kv/k", "v", PAGE);
    assertThat(allowed(written)).isEqualTo("http://page:3000");
    assertThat(written.header("Access-Control-Allow-Credentials")).isEqualTo("true");
    assertThat(written.header("Access-Control-Expose-Headers"))
        .contains("etag", "location", "retry-after", "before-batch", "ignored-parameters");
    assertThat(wire.call("GET", "/livez").header("Vary")).isEqualTo("origin");
  }

  @Test
  void allowedPageMayReadRedirectsErrorsAndStreams() {
    Wire follower = new Wire(new TestFollower(), options("http://page:3000"));
    Wire wire = with("http://page:3000");
    for (ReceivedResponse response :
        List.of(
            follower.put("/v1/kv/k", "v", PAGE),
            wire.call("GET", "/v1/kv/none", PAGE),
            wire.call("GET", "/nothing", PAGE),
            wire.another().call("HEAD", "/v1/watch", PAGE),
            wire.call("GET", "/v1/kv/%ff", PAGE),
            wire.put("/v1/kv/k", "v", PAGE, "Host: twice"))) {
      assertThat(allowed(response)).as("%s", response.status()).isEqualTo("http://page:3000");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://page", "https://page:3000", "http://page:3000.evil", "null"})
  void otherPageGetsNoPermission(String origin) {
    Wire wire = with("http://page:3000");
    ReceivedResponse response = wire.call("GET", "/livez", "Origin: " + origin);
    assertThat(allowed(response)).isEmpty();
    assertThat(response.header("Vary")).isEqualTo("origin");
    String method = "Access-Control-Request-Method: PUT";
    assertThat(wire.call("OPTIONS", "/v1/kv/k", "Origin: " + origin, method).status())
        .isEqualTo(405);
  }

  @Test
  void wildcardAllowsEveryPageWithoutCredentials() {
    Wire wire = with("*");
    for (ReceivedResponse response :
        List.of(wire.call("OPTIONS", "/v1/kv/k", PREFLIGHT), wire.call("GET", "/livez", PAGE))) {
      assertThat(allowed(response)).isEqualTo("*");
      assertThat(response.header("Access-Control-Allow-Credentials")).isEmpty();
    }
  }

  @Test
  void noPageIsAllowedByDefault() {
    Wire wire = new Wire(leader);
    assertThat(wire.call("OPTIONS", "/v1/kv/k", PREFLIGHT).status()).isEqualTo(405);
    assertThat(wire.call("GET", "/livez", PAGE).headers().keySet())
        .noneMatch(name -> name.startsWith("access-control"))
        .doesNotContain("vary");
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP://Page.Example:80/, http://page.example",
    "https://page.example:443, https://page.example",
    "https://page.example:80, https://page.example:80",
    "moz-extension://0A1B-2c3d/, moz-extension://0a1b-2c3d",
    "tauri://localhost, tauri://localhost",
    "http://[::1]:3000, http://[::1]:3000"
  })
  void originIsComparedAsBrowsersSendIt(String written, String sent) {
    assertThat(allowed(with(written).call("GET", "/livez", "Origin: " + sent))).isEqualTo(sent);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "page",
        "http://a/b",
        "http://a,,http://b",
        "*,http://a",
        "null",
        "app://*",
        "file://"
      })
  void invalidOriginIsRefused(String text) {
    assertThat(AllowedOrigins.parse(text)).isEmpty();
  }
}
