package io.quorate.loadgen.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.NodeUrl;
import io.quorate.cluster.HttpUrl;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeUrlTest {

  @Test
  void authorityOmitsTheZoneOfAnAddress() {
    NodeUrl scoped = Objects.requireNonNull(NodeUrl.parse("http://[fe80::2%eth0]:8080"));
    assertThat(scoped.authority()).isEqualTo("[fe80::2]:8080");
    assertThat(scoped.socketHost()).isEqualTo("fe80::2%eth0");
    assertThat(scoped).hasToString("http://[fe80::2%eth0]:8080");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://n0:8080",
        "HTTP://N0.example.:8080/",
        "http://my_project_leader_1:8080",
        "http://my_project_leader_1",
        "http://bücher.example:8080",
        "http://n0:",
        "http://10.0.0.7:80",
        "http://[::1]:8080",
        "http://[::ffff:10.0.0.7]:8080",
        "http://[fe80::1%eth0]:8080",
        "https://n0:8080",
        "http://n0:8080/kv",
        "http://n0:8080/?a",
        "http://user@n0:8080",
        "http://n0:0",
        "http://n0:65536",
        "http://n0..example",
        "http://n 0",
        "http://8080",
        "http://10.0.0.256",
        "http://[n0]:8080",
        "http://::1:8080",
        "n0:8080",
        "",
      })
  void parserAcceptsTheSameUrlsAsTheServer(String text) {
    HttpUrl url = HttpUrl.parse(text).filter(HttpUrl::isNodeUrl).orElse(null);
    assertThat(NodeUrl.parse(text))
        .isEqualTo(
            url == null ? null : new NodeUrl(url.host(), url.effectivePort(), url.isEncrypted()));
  }
}
