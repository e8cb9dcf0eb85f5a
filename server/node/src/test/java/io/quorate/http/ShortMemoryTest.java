package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.access.Credentials;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.NodeMemory;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A server whose store leaves clients little memory, over real sockets. */
final class ShortMemoryTest {

  private static final int MIB = 1 << 20;

  /** More than the buffers of both sockets hold. */
  private static final int LARGE = 12 * MIB;

  private final HttpOptions options = TestOptions.withMaxValueBytes(LARGE);
  private NodeMemory memory = NodeMemory.unlimited();
  private final TestLeader leader = new TestLeader(1);
  private final List<Socket> sockets = new ArrayList<>();

  @AutoClose private final Loopback loopback = new Loopback();

  private int port;

  ShortMemoryTest() {
    Wire writer = new Wire(leader, options);
    assertThat(writer.put("/v1/kv/large", "v".repeat(LARGE)).status()).isEqualTo(200);
    assertThat(writer.put("/v1/kv/lock?ttl=1h", "me").status()).isEqualTo(200);
  }

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void serve(long heapBytes) {
    memory = new NodeMemory(new MemoryPlan(heapBytes, 4 * heapBytes, 2 * heapBytes, MIB, Set.of()));
    port =
        loopback.serve(
            new HttpServer(
                options,
                memory,
                Credentials.UNSECURED,
                Loopback.connections(Credentials.UNSECURED),
                false),
            leader);
  }

  private void leave(long bytes) {
    memory.setCoreBytes(memory.plan().sharedBytes() - bytes);
  }

  private Socket connect() throws IOException {
    Socket socket = Loopback.connect(port);
    sockets.add(socket);
    return socket;
  }

  /** Returns the status, and reads nothing after it. */
  private static int status(
      Socket socket, String method, String target, String body, String... fields)
      throws IOException {
    Loopback.send(socket, Wire.request(method, target, body, fields));
    byte[] start = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
    return Integer.parseInt(new String(start, StandardCharsets.US_ASCII).substring(9));
  }

  private int status(String method, String target, String body) throws IOException {
    return status(connect(), method, target, body);
  }

  private static boolean isCut(Socket socket) {
    try {
      Loopback.send(socket, "\r\n");
      return false;
    } catch (IOException closed) {
      return true;
    }
  }

  @Test
  void stalledReaderKeepsOutOnlyOtherLargeReads() throws IOException {
    serve(384 * MIB);
    leave(0);
    assertThat(status("GET", "/v1/kv/large", "")).isEqualTo(200);

    assertThat(status("GET", "/v1/kv/large", "")).isEqualTo(503);
    assertThat(status("GET", "/v1/kv/lock", "")).isEqualTo(200);
    assertThat(status("PUT", "/v1/kv/small", "v")).isEqualTo(200);
  }

  @Test
  void connectionBeyondTheMemoryCarriesOnlyARenewalOrARelease() throws IOException {
    serve(64 * MIB);
    leave(0);
    int connections = 0;
    while (status("GET", "/v1/kv/lock", "") == 200) {
      assertThat(++connections).isLessThan(200);
    }

    assertThat(connections).isGreaterThan(50);
    assertThat(status("PUT", "/v1/kv/other", "v")).isEqualTo(503);
    assertThat(status("GET", "/livez", "")).isEqualTo(200);
    assertThat(status("PATCH", "/v1/kv/lock?ttl=1h", "")).isEqualTo(200);
    assertThat(status(connect(), "PUT", "/v1/kv/lock?ttl=1h", "me", "If-Match: *")).isEqualTo(200);
    assertThat(status("DELETE", "/v1/kv/lock", "")).isEqualTo(200);
  }

  @Test
  void growingStoreClosesTheConnectionThatRetainsMost() throws IOException {
    serve(64 * MIB);
    Socket idle = connect();
    Socket stalled = connect();
    assertThat(status(stalled, "GET", "/v1/kv/large", "")).isEqualTo(200);

    await()
        .until(
            () -> {
              leave(0);
              return isCut(stalled);
            });

    assertThat(status(idle, "GET", "/v1/kv/lock", "")).isEqualTo(200);
    await().until(() -> memory.overdraftBytes() == 0);
  }

  @Test
  void unfinishedHeadsAreCutOffOnceTheyOverdrawTheMemory() throws IOException {
    serve(64 * MIB);
    leave(4 * MIB);
    for (int client = 0; client < 20; client++) {
      Loopback.send(connect(), "GET /v1/kv/lock HTTP/1.1\r\n" + "a:b\r\n".repeat(3000));
    }

    // An empty line would end the head.
    await().until(() -> sockets.stream().anyMatch(ShortMemoryTest::refusesAnotherField));
    await().until(() -> !memory.isOverdrawn());
  }

  private static boolean refusesAnotherField(Socket socket) {
    try {
      Loopback.send(socket, "a:b\r\n");
      return false;
    } catch (IOException closed) {
      return true;
    }
  }
}
