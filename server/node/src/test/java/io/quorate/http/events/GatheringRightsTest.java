package io.quorate.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.access.Secrets;
import io.quorate.access.TestAuthority;
import io.quorate.client.http.JsonObject;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.http.Loopback;
import io.quorate.http.TestFollower;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with TLS and tokens. Only the gathering node knows the client's token. */
final class GatheringRightsTest {
  @TempDir private Path directory = Path.of("");
  @AutoClose private final Loopback loopback = new Loopback();

  private int serve(TestFollower node, String accounts, String token) throws Exception {
    Path file =
        Files.writeString(directory.resolve(accounts), "boss " + Secrets.hashed(token) + " admin");
    Credentials credentials =
        Credentials.read(TestAuthority.settings(Credentials.Tls.REQUIRED, directory, file), null);
    return loopback.serve(Loopback.forwardingServer(HttpOptions.DEFAULT, credentials, false), node);
  }

  /** The state of the other member, for a client with a node certificate. */
  private String state(int port, String... fields) throws Exception {
    CommandCredentials client =
        CommandCredentials.read(
            directory.resolve("ca.pem"),
            directory.resolve("cert.pem"),
            directory.resolve("key.pem"),
            null,
            Map.of());
    try (Socket socket =
        Objects.requireNonNull(client.tls())
            .getSocketFactory()
            .createSocket(Loopback.connect(port), "127.0.0.1", port, true)) {
      Loopback.send(socket, Wire.request("GET", "/v1/events", "", fields));
      return JsonObject.parse(Loopback.untilClosed(socket).get(0).body())
          .getObjects("nodes")
          .get(1)
          .getString("state", "");
    }
  }

  @Test
  void nodeCertificateCountsAtOtherMembersButLendsNoRightsToAToken() throws Exception {
    new TestAuthority("ca").write(directory, "node");
    String token = Secrets.newToken();
    TestFollower gathering = new TestFollower();
    gathering.node.members.add(serve(new TestFollower(), "other", Secrets.newToken()));
    int port = serve(gathering, "own", token);

    assertThat(state(port, "Connection: close")).isEqualTo("ok");
    assertThat(state(port, "Connection: close", "Authorization: Bearer " + token))
        .isEqualTo("refused");
  }
}
