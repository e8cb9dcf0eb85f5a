package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ToolOutput;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A closed loop on the calling thread: each connection sends its next request when the previous
 * response has arrived, and every response is checked. The client shares the CPUs with the servers,
 * so it avoids allocation and parses as little as possible.
 */
public final class ClosedLoopClient {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 100;
  private static final int MAX_RESPONSE_BYTES = 1_024;

  private final String server;
  private final Protocol protocol;

  /** Connections with a request in flight. */
  private int inFlight;

  private long responses;
  private boolean ending;

  /** The first unsuccessful response, or how a connection was closed. */
  private @Nullable String problem;

  private ClosedLoopClient(String server, Protocol protocol) {
    this.server = server;
    this.protocol = protocol;
  }

  /**
   * The result of a turn.
   *
   * @param responses the number of responses, all successful
   * @param seconds from the first request to the last response
   */
  public record Load(long responses, double seconds) {
    public double perSecond() {
      return responses / seconds;
    }
  }

  /**
   * Loads a server on loopback for {@code length}, then waits for the outstanding responses.
   *
   * @param server the server's name in messages
   * @throws CommandException when a response was wrong or missing, a connection ended, or the user
   *     requested a stop
   */
  public static Load run(
      Bench bench, String server, int port, Protocol protocol, int connections, Duration length)
      throws CommandException {
    try (Selector selector = Selector.open()) {
      try {
        ClosedLoopClient client = new ClosedLoopClient(server, protocol);
        for (int seed = 0; seed < connections; seed++) {
          client.connect(selector, port, seed);
        }
        return client.run(selector, length, bench.context().stop());
      } finally {
        for (SelectionKey key : selector.keys()) {
          key.channel().close();
        }
      }
    } catch (IOException failed) {
      throw CommandException.failed(server + ": " + failed.getMessage());
    }
  }

  private void connect(Selector selector, int port, int seed) throws IOException {
    SocketChannel channel =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    channel.configureBlocking(false);
    SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
    key.attach(new Worker(channel, key, seed));
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  private Load run(Selector selector, Duration length, StopSignal stop)
      throws IOException, CommandException {
    long startNanos = System.nanoTime();
    for (SelectionKey key : selector.keys()) {
      ((Worker) key.attachment()).next();
      inFlight++;
    }
    Consumer<SelectionKey> ready = this::ready;
    while (inFlight > 0) {
      selector.select(ready, POLL_MILLIS);
      long overNanos = System.nanoTime() - startNanos - length.toNanos();
      ending = overNanos >= 0;
      if (problem != null) {
        throw CommandException.failed(server + " " + problem);
      }
      if (overNanos > RESPONSE_TIMEOUT.toNanos()) {
        throw CommandException.failed(
            server
                + " left "
                + inFlight
                + " requests without a response for "
                + RESPONSE_TIMEOUT.toSeconds()
                + " s");
      }
      if (stop.isRequested()) {
        throw CommandException.failed(StopSignal.STOPPED);
      }
    }
    return new Load(responses, (System.nanoTime() - startNanos) / 1e9);
  }

  private void ready(SelectionKey key) {
    try {
      ((Worker) key.attachment()).ready();
    } catch (IOException broken) {
      problem = "broke a connection: " + broken.getMessage();
    }
  }

  /** One connection, with at most one request in flight. */
  private final class Worker {
    private final SocketChannel channel;
    private final SelectionKey key;
    private final SplittableRandom random;
    private final ByteBuffer received = ByteBuffer.allocateDirect(MAX_RESPONSE_BYTES);

    /** The same bytes for all connections, each with its own position in them. */
    private final List<ByteBuffer> requests =
        protocol.requests().stream().map(ByteBuffer::duplicate).toList();

    /** The current request, which may be only partly sent. */
    private ByteBuffer request = requests.get(0);

    private Worker(SocketChannel channel, SelectionKey key, int seed) {
      this.channel = channel;
      this.key = key;
      random = new SplittableRandom(seed);
    }

    private void next() throws IOException {
      request = requests.get(random.nextInt(requests.size())).clear();
      send();
    }

    /** A large request may need several writes. */
    private void send() throws IOException {
      channel.write(request);
      int interest = request.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ;
      if (key.interestOps() != interest) {
        key.interestOps(interest);
      }
    }

    private void ready() throws IOException {
      if (request.hasRemaining()) {
        send();
        return;
      }
      if (channel.read(received) < 0) {
        problem = "closed a connection";
        return;
      }
      switch (protocol.read(received)) {
        case INCOMPLETE -> {
          if (!received.hasRemaining()) {
            reject();
          }
        }
        case UNEXPECTED -> reject();
        case SUCCESS -> {
          received.clear();
          responses++;
          if (ending) {
            inFlight--;
          } else {
            next();
          }
        }
      }
    }

    private void reject() {
      problem =
          "responded with "
              + ToolOutput.excerpt(StandardCharsets.ISO_8859_1.decode(received.flip()).toString());
    }
  }
}
