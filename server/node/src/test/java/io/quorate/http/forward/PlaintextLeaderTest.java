package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Tls;
import io.quorate.access.TestAuthority;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower that prefers TLS forwards to a leader that does not support it yet. */
final class PlaintextLeaderTest {

  @AutoClose private final Loopback loopback = new Loopback();

  @TempDir private Path directory = Path.of("");

  @Test
  void leaderWithAnHttpUrlIsReachedByPlainHttp() throws Exception {
    assertThat(forwardPut("http").status()).isEqualTo(200);
  }

  @Test
  void leaderWithAnHttpsUrlIsNotReachedByPlainHttp() throws Exception {
    ReceivedResponse response = forwardPut("https");

    assertThat(response.status()).isEqualTo(503);
    assertThat(response.text()).contains("TLS failed");
  }

  private ReceivedResponse forwardPut(String scheme) throws Exception {
    new TestAuthority("ca").write(directory, "node");
    Credentials credentials =
        Credentials.read(TestAuthority.settings(Tls.OPTIONAL, directory, null), null);
    int leader = loopback.serve(Loopback.server(HttpOptions.DEFAULT), new TestLeader(1));
    TestFollower follower = new TestFollower();
    String url = scheme + "://127.0.0.1:" + leader;
    follower.node.leaderSearch.found = Optional.of(new LeaderAddress(url, url));
    int port =
        loopback.serve(Loopback.forwardingServer(HttpOptions.DEFAULT, credentials, true), follower);
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, Wire.request("PUT", "/v1/kv/k?timeout=2s", "v", "Connection: close"));
      return Loopback.untilClosed(socket).get(0);
    }
  }
}
