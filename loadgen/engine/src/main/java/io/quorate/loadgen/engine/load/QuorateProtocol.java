package io.quorate.loadgen.engine.load;

import io.netty.buffer.ByteBuf;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A load on Quorate's API. The parts of requests that never change are encoded in advance. */
final class QuorateProtocol implements Protocol {
  private static final byte[] HEAD_END = ascii("\r\n\r\n");
  private static final int MAX_DIGITS = 10;

  private final HttpClient client;
  private final WriteLog log;
  private final Duration responseTimeout;
  private final byte[][] keyNames;
  private final byte[] beforePutKey;

  /** For each node, what precedes the key of a read. */
  private final byte[][] beforeGetKey;

  /** What follows the key of a write: up to the length of the value. */
  private byte[] afterPutKey;

  /** The same without the quorum. */
  private final String afterQuorum;

  /** For each node, what follows the key of a read. */
  private final byte[][] afterGetKey;

  /** A buffer for the digits of a length. */
  private final byte[] digits = new byte[MAX_DIGITS];

  QuorateProtocol(HttpClient client, WriteLog log, Traffic.Config config) {
    List<NodeUrl> nodes = config.nodes();
    this.client = client;
    this.log = log;
    responseTimeout = config.responseTimeout();
    Workload workload = log.workload();
    Integer quorum = config.quorum();
    String fields = client.headers();
    beforePutKey = ascii("PUT " + nodes.get(0).path() + "/v1/kv/");
    beforeGetKey =
        nodes.stream().map(node -> ascii("GET " + node.path() + "/v1/kv/")).toArray(byte[][]::new);
    keyNames = new byte[workload.keys().keys()][];
    for (int key = 0; key < keyNames.length; key++) {
      keyNames[key] = ascii(workload.keyName(key));
    }
    afterQuorum =
        "timeout="
            + config.timeout().toMillis()
            + "ms HTTP/1.1\r\n"
            + fields
            + "host: "
            + nodes.get(0).authority()
            + "\r\ncontent-length: ";
    afterPutKey = ascii((quorum == null ? "?" : "?w=" + quorum + "&") + afterQuorum);
    afterGetKey =
        nodes.stream()
            .map(
                node ->
                    ascii(
                        (node.equals(config.leader()) ? "" : "?consistency=local")
                            + " HTTP/1.1\r\n"
                            + fields
                            + "host: "
                            + node.authority()
                            + "\r\n\r\n"))
            .toArray(byte[][]::new);
  }

  @Override
  public HttpConnection connect(NodeUrl node) {
    return client.connection(node, responseTimeout);
  }

  @Override
  public void setQuorum(int quorum, @Nullable Integer zones) {
    afterPutKey = ascii(quorumQuery(quorum, zones) + afterQuorum);
  }

  /** The start of a write's query, up to its next parameter. */
  static String quorumQuery(int quorum, @Nullable Integer zones) {
    return "?w=" + quorum + (zones == null ? "" : "&zones=" + zones) + "&";
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public void encodeWrite(long number, ByteBuf out) {
    int key = log.workload().key(number);
    byte[] value = log.workload().value(number);
    out.writeBytes(beforePutKey).writeBytes(keyNames[key]).writeBytes(afterPutKey);
    writeNumber(value.length, out);
    out.writeBytes(HEAD_END).writeBytes(value);
  }

  @Override
  public @Nullable String endWrite(long number, Response response) {
    if (response.status() != Response.OK) {
      return response.kind();
    }
    Revision version = response.version();
    if (version == null) {
      return "200 without a version";
    }
    log.confirmed(number, version);
    return null;
  }

  @Override
  public void encodeRead(int node, int key, ByteBuf out) {
    out.writeBytes(beforeGetKey[node]).writeBytes(keyNames[key]).writeBytes(afterGetKey[node]);
  }

  private void writeNumber(int number, ByteBuf out) {
    int at = MAX_DIGITS;
    int left = number;
    do {
      digits[--at] = (byte) ('0' + left % 10);
      left /= 10;
    } while (left > 0);
    out.writeBytes(digits, at, MAX_DIGITS - at);
  }
}
