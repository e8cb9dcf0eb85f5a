package io.quorate.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@link HostileBytes} are refused with 400 wherever they are split. Neither they nor anything
 * after them is executed, and the connection is closed.
 */
final class HostileRequestsTest {

  /** A node, a request that changes something on it, and how to count such changes. */
  private enum Node {
    LEADER("PUT /v1/kv/k") {
      @Override
      Side start() {
        TestLeader leader = new TestLeader(1);
        return new Side(new Wire(leader), () -> (int) leader.lastVersion());
      }
    },
    FOLLOWER("POST /v1/replication/append") {
      @Override
      Side start() {
        TestFollower follower = new TestFollower();
        return new Side(new Wire(follower), () -> follower.node.replications);
      }
    };

    private final String line;

    Node(String line) {
      this.line = line;
    }

    abstract Side start();

    String request(String body) {
      return line + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }
  }

  private interface Changes {
    int made();
  }

  private record Side(Wire wire, Changes changes) {}

  @ParameterizedTest
  @MethodSource("io.quorate.http.request.HostileBytes#afterThePath")
  @Tag("slow")
  void bothRolesRefuseAHostileRequestWhereverItIsSplit(String hostile) {
    for (Node node : Node.values()) {
      assertRefused(node, node.line + hostile);
    }
  }

  @ParameterizedTest
  @MethodSource("io.quorate.http.request.HostileBytes#whole")
  void bothRolesRefuseMalformedBytesWhereverTheyAreSplit(String hostile) {
    for (Node node : Node.values()) {
      assertRefused(node, hostile);
    }
  }

  @ParameterizedTest
  @EnumSource(Node.class)
  void validRequestIsNotMistakenForAHostileOne(Node node) {
    assertThatThrownBy(() -> assertRefused(node, node.request("v")))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void socketIsClosedAfterTheRefusal() throws IOException {
    try (Loopback loopback = new Loopback()) {
      int port = loopback.serve(Loopback.server(HttpOptions.DEFAULT), new TestLeader(1));
      List<String> all = new ArrayList<>(HostileBytes.whole());
      HostileBytes.afterThePath().forEach(rest -> all.add(Node.LEADER.line + rest));
      for (String hostile : all) {
        try (Socket socket = Loopback.connect(port)) {
          Loopback.send(socket, Node.LEADER.request("v") + hostile);
          Loopback.send(socket, Node.LEADER.request("smuggled"));
          assertThat(Loopback.untilClosed(socket))
              .as(hostile)
              .extracting(ReceivedResponse::status)
              .containsExactly(200, 400);
        }
      }
    }
  }

  /**
   * Sends the input alone and after a valid request, followed by a request that must not be
   * executed.
   */
  private static void assertRefused(Node node, String hostile) {
    Side side = node.start();
    for (String before : List.of("", node.request("v"))) {
      String bytes = before + hostile + node.request("smuggled");
      int earlier = before.isEmpty() ? 0 : 1;
      int end = before.length() + hostile.length();
      for (int at = before.length(); at <= end; at++) {
        assertRefused(side, earlier, List.of(bytes.substring(0, at), bytes.substring(at)));
      }
      assertRefused(side, earlier, bytes.chars().mapToObj(c -> "" + (char) c).toList());
    }
  }

  private static void assertRefused(Side side, int earlier, List<String> parts) {
    Wire wire = side.wire().another();
    int changes = side.changes().made();
    List<ReceivedResponse> responses = new ArrayList<>();
    for (String part : parts) {
      if (wire.isOpen()) {
        wire.send(part);
      }
      responses.addAll(wire.responses());
    }
    assertThat(responses).as("%s", parts).hasSize(earlier + 1);
    ReceivedResponse refusal = responses.get(earlier);
    refusal.assertNotApplied(400);
    assertThat(refusal.header("Connection")).isEqualTo("close");
    assertThat(wire.isOpen()).as("%s", parts).isFalse();
    assertThat(side.changes().made() - changes).as("%s", parts).isEqualTo(earlier);
  }
}
