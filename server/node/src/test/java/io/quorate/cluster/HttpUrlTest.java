package io.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpUrlTest {

  @ParameterizedTest
  @CsvSource({
    "http://n0:8080, http, n0, 8080, ''",
    "http://my_project_leader_1:8080, http, my_project_leader_1, 8080, ''",
    "http://kv-.internal_, http, kv-.internal_, 80, ''",
    "http://kv.example.com.:81/, http, kv.example.com., 81, ''",
    "HTTPS://KV.example/a/b//, https, KV.example, 443, /a/b",
    "https://kv.example/a%20b/~c:, https, kv.example, 443, /a%20b/~c:",
    "http://10.0.0.7:80, http, 10.0.0.7, 80, ''",
    "http://[::1]:8080, http, [::1], 8080, ''",
    "http://[::ffff:10.0.0.7], http, [::ffff:10.0.0.7], 80, ''",
    "http://[fe80::1%eth0]:8080, http, [fe80::1%eth0], 8080, ''",
    "http://[fe80::1%25br-0.7]:8080, http, [fe80::1%br-0.7], 8080, ''",
    "http://[fe80::1%2]:8080, http, [fe80::1%2], 8080, ''",
    "http://bücher.example:8080, http, xn--bcher-kva.example, 8080, ''",
    "http://n0:, http, n0, 80, ''",
  })
  void usualUrlsAreAccepted(String text, String scheme, String host, int port, String path) {
    HttpUrl url = HttpUrl.parse(text).orElseThrow();
    assertThat(url.scheme()).isEqualTo(scheme);
    assertThat(url.host()).isEqualTo(host);
    assertThat(url.effectivePort()).isEqualTo(port);
    assertThat(url.path()).isEqualTo(path);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "n0:8080",
        "ftp://n0",
        "http:/n0",
        "http://",
        "http://:8080",
        "http://n0:0",
        "http://n0:65536",
        "http://n0:80a",
        "http://n0:-1",
        "http://user@n0",
        "http://user:word@n0",
        "http://n0?a",
        "http://n0/#a",
        "http://n0/a b",
        "http://n0/%zz",
        "http://n0\n",
        "http://n 0",
        "http://.n0",
        "http://n0..example",
        "http://8080",
        "http://10.0.0.256",
        "http://10.0.0",
        "http://::1:8080",
        "http://[::1",
        "http://[10.0.0.7]",
        "http://[n0]",
        "http://[::1%]",
        "http://[::1%a b]",
        "http://n%30",
      })
  void invalidUrlIsRefused(String text) {
    assertThat(HttpUrl.parse(text)).isEmpty();
  }

  @Test
  void hostHeaderHasThePortButNoZone() {
    assertThat(HttpUrl.parse("http://[fe80::2%eth0]:8080").map(HttpUrl::hostHeader))
        .contains("[fe80::2]:8080");
    assertThat(HttpUrl.parse("http://node").map(HttpUrl::hostHeader)).contains("node:80");
  }

  @Test
  void urlOfANodeHasNoPath() {
    assertThat(HttpUrl.parse("http://n0:80/").orElseThrow().isNodeUrl()).isTrue();
    assertThat(HttpUrl.parse("http://n0:80/kv").orElseThrow().isNodeUrl()).isFalse();
    assertThat(HttpUrl.parse("https://n0").orElseThrow().isNodeUrl()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "http://n0, HTTP://N0.:80/, true",
    "https://n0/a, https://n0:443/a/, true",
    "http://n0, https://n0, false",
    "http://n0:81, http://n0, false",
    "http://n0/a, http://n0/A, false",
  })
  void urlsOfTheSameEndpointAreEqual(String one, String other, boolean same) {
    HttpUrl url = HttpUrl.parse(one).orElseThrow();
    assertThat(url.equals(HttpUrl.parse(other).orElseThrow())).isEqualTo(same);
    assertThat(url.matches(other)).isEqualTo(same);
  }
}
