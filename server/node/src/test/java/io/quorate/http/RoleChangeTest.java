package io.quorate.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.http.exchange.HttpOptions;
import io.quorate.log.recovery.ReadProgress;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose role changes while it serves. */
final class RoleChangeTest {

  @AutoClose private final Loopback loopback = new Loopback();
  private final TestLeader leader = new TestLeader(1);
  private final TestFollower follower = new TestFollower();
  private final HttpServer server = Loopback.server(HttpOptions.DEFAULT);
  private int port;

  @BeforeEach
  void listen() {
    port = loopback.bind(server);
  }

  private Socket connect() throws IOException {
    return Loopback.connect(port);
  }

  /** Reads the next response, which must have a Content-Length. */
  private static ReceivedResponse read(Socket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).isNotNegative();
      head.append((char) next);
    }
    String length = head.toString().replaceAll("(?s).*content-length: (\\d+).*", "$1");
    byte[] body = socket.getInputStream().readNBytes(Integer.parseInt(length));
    return ReceivedResponse.parse((head + new String(body, ISO_8859_1)).getBytes(ISO_8859_1), false)
        .get(0);
  }

  private static ReceivedResponse call(Socket socket, String request) throws IOException {
    Loopback.send(socket, request);
    return read(socket);
  }

  @Test
  void newRoleServesBothOpenAndNewConnections() throws IOException {
    // One request that takes the fast path and one that does not, so that both are tested.
    String plain = Wire.request("PUT", "/v1/kv/k", "v");
    String decoded = Wire.request("PUT", "/v1/kv/k", "v", "X-Other: 1");
    server.serve(follower);
    try (Socket old = connect()) {
      assertThat(call(old, plain).status()).isEqualTo(307);
      assertThat(call(old, decoded).status()).isEqualTo(307);
      server.serve(leader);
      assertThat(call(old, plain).status()).isEqualTo(200);
      assertThat(call(old, decoded).status()).isEqualTo(200);
      server.serve(follower);
      try (Socket fresh = connect()) {
        for (Socket socket : List.of(old, fresh)) {
          assertThat(call(socket, plain).status()).isEqualTo(307);
          assertThat(call(socket, decoded).status()).isEqualTo(307);
        }
      }
    }
    assertThat(leader.lastVersion()).isEqualTo(2);
  }

  @Test
  void connectionOpenedWhileTheDiskIsReadIsServedAfterwards() throws IOException {
    server.serveRecovering(new ReadProgress());
    try (Socket early = connect()) {
      assertThat(call(early, Wire.request("GET", "/livez", "")).status()).isEqualTo(200);
      assertThat(call(early, Wire.request("PUT", "/v1/kv/k", "v")).status()).isEqualTo(503);
      server.serve(leader);
      server.serveRecovering(new ReadProgress());
      assertThat(call(early, Wire.request("PUT", "/v1/kv/k", "v")).status()).isEqualTo(200);
    }
  }

  @Test
  void inFlightRequestIsServedByTheRoleThatAcceptedIt() throws IOException {
    server.serve(leader.holding());
    try (Socket writer = connect();
        Socket half = connect()) {
      Loopback.send(writer, Wire.request("PUT", "/v1/kv/k", "v"));
      await().until(() -> leader.lastVersion() == 1);
      Loopback.send(half, "PUT /v1/kv/half HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\n");
      Loopback.send(half, "Content-Length: 1\r\n\r\n");
      assertThat(half.getInputStream().readNBytes(25)).asString().startsWith("HTTP/1.1 100");
      server.serve(follower);
      Loopback.send(half, "v");
      await().until(() -> leader.lastVersion() == 2);
      assertThat(call(connect(), Wire.request("PUT", "/v1/kv/k", "v")).status()).isEqualTo(307);
      leader.deliver(0, 1);
      leader.deliver(0, 2);
      assertThat(read(writer).status()).isEqualTo(200);
      assertThat(read(half).status()).isEqualTo(200);
      assertThat(call(half, Wire.request("PUT", "/v1/kv/k", "v")).status()).isEqualTo(307);
    }
  }

  @Test
  void everyRequestIsServedByOneRoleWhileRolesChange() throws Exception {
    server.serve(follower);
    AtomicBoolean done = new AtomicBoolean();
    Thread changes =
        new Thread(
            () -> {
              while (!done.get()) {
                server.serve(leader);
                server.serve(follower);
              }
            });
    changes.start();
    int redirected = 0;
    int written = 0;
    try (Socket socket = connect()) {
      for (int i = 0; i < 2_000 || redirected == 0 || written == 0; i++) {
        int status = call(socket, Wire.request("PUT", "/v1/kv/k", "v")).status();
        redirected += status == 307 ? 1 : 0;
        written += status == 200 ? 1 : 0;
        assertThat(redirected + written).isEqualTo(i + 1);
      }
    } finally {
      done.set(true);
      changes.join();
    }
    assertThat(leader.lastVersion()).isEqualTo(written);
  }

  @Test
  void snapshotLimitHoldsAcrossARoleChange() throws IOException {
    follower.node.snapshot = new TestSnapshot().part("begun").pending();
    server.serve(follower);
    try (Socket first = connect();
        Socket second = connect();
        Socket third = connect()) {
      String get = Wire.request("GET", "/v1/snapshot?leader=false", "");
      Loopback.send(first, get);
      assertThat(first.getInputStream().read()).isEqualTo('H');
      follower.node.snapshot = new TestSnapshot().part("begun").pending();
      Loopback.send(second, get);
      assertThat(second.getInputStream().read()).isEqualTo('H');
      server.serve(leader);
      assertThat(call(third, get).status()).isEqualTo(503);
    }
  }

  @Test
  void openConnectionIsRedirectedToANewLeader() throws IOException {
    server.serve(follower);
    try (Socket socket = connect()) {
      follower.node.leaderSearch.setLeader("http://new:8080");
      assertThat(call(socket, Wire.request("PUT", "/v1/kv/k", "v")).header("Location"))
          .isEqualTo("http://new:8080/v1/kv/k");
    }
  }
}
