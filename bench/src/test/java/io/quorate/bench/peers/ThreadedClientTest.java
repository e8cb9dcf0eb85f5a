package io.quorate.bench.peers;

import static io.quorate.bench.peers.ClosedLoopClientTest.stubServer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThreadedClientTest {

  private static final String OK = "+OK\r\n:1\r\n";

  @TempDir private Path directory = Path.of("");

  @Test
  void everyResponseHasALatency() throws Exception {
    try (ServerSocket server = stubServer(OK, 5)) {
      assertThat(send(server, 5).getTotalCount()).isEqualTo(5);
    }
  }

  @Test
  void tooFewReplicasAreNoMeasurement() throws Exception {
    try (ServerSocket server = stubServer("+OK\r\n:0\r\n", 5)) {
      assertThatThrownBy(() -> send(server, 5))
          .isInstanceOf(CommandException.class)
          .hasMessageStartingWith("the server: responded with +OK");
    }
  }

  @Test
  void closedConnectionIsNoMeasurement() throws Exception {
    try (ServerSocket server = stubServer(OK, 3)) {
      assertThatThrownBy(() -> send(server, 5))
          .isInstanceOf(CommandException.class)
          .hasMessageStartingWith("the server: ");
    }
  }

  private Histogram send(ServerSocket server, int requests) throws CommandException {
    Protocol protocol = new ValkeySets(1, 100_000);
    Iterator<ByteBuffer> each =
        Stream.generate(protocol.requests().get(0)::duplicate).limit(requests).iterator();
    try (TestBench bench = new TestBench(directory);
        ThreadedClient client =
            new ThreadedClient(bench.bench(), "the server", server.getLocalPort())) {
      client.start(protocol, () -> each.hasNext() ? each.next() : null);
      return client.await();
    }
  }
}
