package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Tls;
import io.quorate.access.Secrets;
import io.quorate.access.TestAuthority;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A follower presents its certificate to the leader when it forwards, but each forwarded request
 * keeps its client's permissions.
 */
final class ForwardedLoginTest {

  private static final String BATCH = "[{\"op\": \"put\", \"key\": \"other\", \"value\": \"1\"}]";

  @AutoClose private final Loopback loopback = new Loopback();
  private final String token = Secrets.newToken();
  private int port;

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void serve() throws Exception {
    new TestAuthority("ca").write(directory, "node");
    Path clients =
        Files.writeString(
            directory.resolve("clients"), "a " + Secrets.hashed(token) + " write some/");
    Credentials ofLeader =
        Credentials.read(TestAuthority.settings(Tls.REQUIRED, directory, clients), null);
    Credentials ofFollower =
        Credentials.read(TestAuthority.settings(Tls.OPTIONAL, directory, clients), null);
    int leader =
        loopback.serve(
            Loopback.forwardingServer(HttpOptions.DEFAULT, ofLeader, false), new TestLeader(1));
    TestFollower follower = new TestFollower();
    String url = "http://127.0.0.1:" + leader; // the follower detects that this port requires TLS
    follower.node.leaderSearch.found = Optional.of(new LeaderAddress(url, url));
    port =
        loopback.serve(Loopback.forwardingServer(HttpOptions.DEFAULT, ofFollower, true), follower);
  }

  private ReceivedResponse call(String method, String target, String body, String... fields)
      throws IOException {
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, Wire.request(method, target, body, fields));
      socket.shutdownOutput();
      return ReceivedResponse.parse(socket.getInputStream().readAllBytes(), false).get(0);
    }
  }

  @Test
  void nodeCertificateHasItsRightsThroughAFollower() throws Exception {
    CommandCredentials node =
        CommandCredentials.read(
            directory.resolve("ca.pem"),
            directory.resolve("cert.pem"),
            directory.resolve("key.pem"),
            null,
            Map.of());
    try (Socket socket =
        Objects.requireNonNull(node.tls())
            .getSocketFactory()
            .createSocket(Loopback.connect(port), "127.0.0.1", port, true)) {
      Loopback.send(
          socket,
          Wire.request("PUT", "/v1/kv/other", "v")
              + Wire.request("PUT", "/v1/kv/other", "v", "Authorization: Bearer " + token)
              + Wire.request(
                  "POST",
                  "/v1/batch",
                  BATCH,
                  "Authorization: Bearer " + token,
                  "Connection: close"));
      assertThat(Loopback.untilClosed(socket))
          .map(ReceivedResponse::status)
          .containsExactly(200, 403, 403);
    }
  }

  @Test
  void requestKeepsThePermissionsOfItsClient() throws IOException {
    String login = "Authorization: Bearer " + token;
    assertThat(call("PUT", "/v1/kv/some/key", "v", login).status()).isEqualTo(200);
    assertThat(call("PUT", "/v1/kv/some/key", "v", login, "X-Other: a").status()).isEqualTo(200);
    assertThat(call("PUT", "/v1/kv/other", "v", login).status()).isEqualTo(403);
    assertThat(call("POST", "/v1/batch", BATCH, login).status()).isEqualTo(403);
    String hidden = "Connection: authorization";
    assertThat(call("POST", "/v1/batch", BATCH, login, hidden).status()).isEqualTo(403);
    assertThat(call("POST", "/v1/batch", BATCH).status()).isEqualTo(401);
  }
}
