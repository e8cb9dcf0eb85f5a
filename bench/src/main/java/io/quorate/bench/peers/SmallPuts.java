package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Wrk;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.load.Quota;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Closed loops that write 64 bytes to the default keys at random. One failed write fails a turn.
 *
 * @param server its name in messages
 */
public record SmallPuts(Bench bench, String server, Wire wire) {
  static final String VALUE = "x".repeat(64);

  /** All keys have the same length. */
  static String key(int number) {
    return String.format(Locale.ROOT, "key-%04d", number);
  }

  /** The writes per second of the default number of connections. */
  public double perSecond(Duration length) throws CommandException {
    return run(Wrk.CONNECTIONS, () -> wire.connect(bench.client()), length).perSecond();
  }

  /** The nanoseconds of each write, before which a client pauses for up to {@code maxPause}. */
  Histogram latencies(int clients, Duration maxPause, Duration length) throws CommandException {
    HttpClient client = bench.client();
    SplittableRandom random = new SplittableRandom(0);
    Supplier<Connection> connector =
        () ->
            new PausingConnection(
                client.loop(), wire.connect(client), () -> random.nextLong(maxPause.toNanos() + 1));
    return run(clients, connector, length).latencies();
  }

  private ClosedLoad.Result run(int clients, Supplier<Connection> connector, Duration length)
      throws CommandException {
    List<byte[]> requests =
        IntStream.range(0, Wrk.KEYS).mapToObj(key -> wire.write(key(key), VALUE)).toList();
    SplittableRandom random = new SplittableRandom(0);
    return ClosedLoad.run(
        bench,
        new ClosedLoad.Clients(server, clients, connector),
        number -> requests.get(random.nextInt(requests.size())),
        Quota.lasting(length));
  }
}
