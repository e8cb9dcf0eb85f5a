package io.quorate.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.cluster.HttpUrl;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.HttpOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under which names a node without tokens serves requests that come through loopback. */
final class HostPolicyTest {
  private static final HttpOptions PUBLISHED =
      HttpOptions.DEFAULT.with(
          AllowedOrigins.parse("http://app.example:3000")
              .orElseThrow()
              .withOwn(
                  Stream.of("http://node.example:8080", "http://127.0.0.1:8080")
                      .map(url -> HttpUrl.parse(url).orElseThrow())
                      .toList()));

  private final TestLeader leader = new TestLeader(1);

  private static ReceivedResponse send(Wire wire, String line, String host, String fields) {
    return wire.send(line + " HTTP/1.1\r\nHost: " + host + "\r\n" + fields + "\r\n").response();
  }

  private List<Wire> bothPaths() {
    return List.of(new Wire(leader, PUBLISHED), Wire.withoutFastPath(leader, PUBLISHED));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "other.example:8080",
        "OTHER.example.",
        "127.0.0.1.example",
        "localhost.example",
        "tasks.example",
        "quorate_node.svc.example",
        "other.xn--p1ai"
      })
  void foreignNameIsRefusedWhateverTheClient(String host) {
    for (Wire wire : bothPaths()) {
      assertThat(send(wire, "GET /v1/kv/k", "localhost", "").status()).isEqualTo(404);
      for (String fields : List.of("", "User-Agent: app\r\n", "X-Forwarded-For: 10.0.0.1\r\n")) {
        for (String line : List.of("GET /v1/kv/k", "DELETE /v1/kv/k", "GET /v1/snapshot")) {
          ReceivedResponse refused = send(wire, line, host, fields);
          assertThat(refused.status()).isEqualTo(403);
          assertThat(refused.text()).contains("ADVERTISE_URL", "ALLOWED_ORIGINS");
        }
      }
      assertThat(send(wire, "GET /livez", host, "").status()).isEqualTo(200);
    }
    assertThat(leader.lastVersion()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1:8080",
        "[::1]:8080",
        "[::ffff:10.0.0.1]",
        "localhost.",
        "follower-1:8081",
        "leader.quorate_default",
        "tasks.quorate_node",
        "quorate-0.quorate-nodes",
        "quorate.shop.svc:8080",
        "quorate.shop.svc.cluster.local",
        "host.docker.internal",
        "NODE.example:9",
        "app.example"
      })
  void nameThatNoSiteCanHaveIsServed(String host) {
    for (Wire wire : bothPaths()) {
      assertThat(send(wire, "DELETE /v1/kv/k", host, "").status()).isEqualTo(200);
    }
  }

  @Test
  void forwardersAndPeersMayUseAnyNameButAPageCannotPoseAsAPeer() {
    String append = "POST /v1/replication/append";
    for (Wire wire : bothPaths()) {
      assertThat(send(wire, "DELETE /v1/kv/k", "other.example", "Via: 1.1 quorate\r\n").status())
          .isEqualTo(200);
      assertThat(send(wire.another(), append, "other.example", "Content-Length: 0\r\n").text())
          .doesNotContain("rebinding");
      assertThat(send(wire, append, "other.example", "Origin: http://other.example\r\n").text())
          .contains("rebinding");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, false, false",
    "::1, false, false",
    "172.18.0.1, false, false",
    "172.18.0.2, true, false",
    "172.18.0.2, false, true",
    "172.18.0.3, true, true"
  })
  void onlyClientsOnTheNetworkMayUseAnAlias(String from, boolean podman, boolean allowed)
      throws Exception {
    var forwarders = new PortForwarders(Set.of(InetAddress.getByName("172.18.0.1")), podman);
    Caller caller =
        new Caller(
            Credentials.UNSECURED,
            new InetSocketAddress(from, 40_000),
            new InetSocketAddress("172.18.0.2", 8080));
    new HostPolicy(AllowedOrigins.NONE, forwarders).onConnected(caller);
    assertThat(caller.mayUseHost("db.example:8080")).isEqualTo(allowed);
    assertThat(caller.mayUseHost("leader:8080")).isTrue();
  }

  @Test
  void gatewaysAreReadFromTheRoutingTables() throws Exception {
    String gateway = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? "010012AC" : "AC120001";
    String none = "0".repeat(32);
    List<String> ipv4 =
        List.of(
            "Iface\tDestination\tGateway \tFlags",
            "eth0\t00000000\t" + gateway + "\t0003",
            "eth0\t000012AC\t00000000\t0001");
    List<String> ipv6 =
        List.of(
            none + " 00 " + none + " 00 fd000000000000000000000000000001 00000400 eth0",
            none + " 00 " + none + " 00 " + none + " ffffffff lo");
    assertThat(PortForwarders.gateways(ipv4, ipv6))
        .containsExactlyInAnyOrder(
            InetAddress.getByName("172.18.0.1"), InetAddress.getByName("fd00::1"));
  }
}
