package io.quorate.bench.latency;

import io.netty.buffer.ByteBuf;
import io.quorate.bench.peers.ClosedLoad;
import io.quorate.bench.peers.LargeLoad;
import io.quorate.bench.peers.Wire;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.load.Protocol;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.workload.Workload;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes of keys that look random. Each request is a copy of a template with another key,
 * so the client does the same small amount of work for every system.
 */
final class RandomKeys implements Protocol {
  static final int VALUE_BYTES = 100;

  private static final String VALUE = "x".repeat(VALUE_BYTES);

  private final HttpClient client;
  private final Wire wire;
  private final Workload workload;
  private final Template read;
  private final Template write;

  RandomKeys(HttpClient client, Wire wire, Workload workload) {
    this.client = client;
    this.wire = wire;
    this.workload = workload;
    read = new Template(wire.read(key(0)));
    write = new Template(wire.write(key(0), VALUE));
  }

  private static String key(int number) {
    return LargeLoad.key(number, Integer.MAX_VALUE);
  }

  /** Writes each key once, in batches. */
  static void fill(Bench bench, Subject subject, int port, int keys) throws CommandException {
    Wire wire = subject.wire(port);
    ClosedLoad.run(
        bench,
        new ClosedLoad.Clients(subject.title(), 1, () -> wire.connect(bench.client())),
        number -> wire.batch(batch(Math.toIntExact(number * Wire.MAX_BATCH_KEYS), keys)),
        Quota.ofWrites((keys + Wire.MAX_BATCH_KEYS - 1L) / Wire.MAX_BATCH_KEYS));
  }

  private static Map<String, String> batch(int first, int keys) {
    return IntStream.range(first, Math.min(keys, first + Wire.MAX_BATCH_KEYS))
        .mapToObj(RandomKeys::key)
        .collect(Collectors.toMap(key -> key, key -> VALUE));
  }

  @Override
  public Connection connect(NodeUrl node) {
    return wire.connect(client);
  }

  @Override
  public void setQuorum(int quorum, @Nullable Integer zones) {
    throw new UnsupportedOperationException("every write waits for a majority");
  }

  @Override
  public void encodeWrite(long number, ByteBuf out) {
    write.encode(workload.key(number), out);
  }

  @Override
  public void encodeRead(int node, int key, ByteBuf out) {
    read.encode(key, out);
  }

  @Override
  public @Nullable String endWrite(long number, Response response) {
    return response.status() == Response.OK ? null : response.kind();
  }

  /** A request for key 0. All keys have the same length. */
  private static final class Template {
    private final byte[] request;
    private final int keyOffset;

    Template(byte[] request) {
      this.request = request;
      keyOffset = new String(request, StandardCharsets.ISO_8859_1).indexOf(key(0));
    }

    void encode(int key, ByteBuf out) {
      int start = out.writerIndex();
      out.writeBytes(request);
      out.setCharSequence(start + keyOffset, key(key), StandardCharsets.US_ASCII);
    }
  }
}
