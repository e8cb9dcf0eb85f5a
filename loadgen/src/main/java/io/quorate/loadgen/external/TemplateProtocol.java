package io.quorate.loadgen.external;

import io.netty.buffer.ByteBuf;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.client.HttpConnection;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.load.Protocol;
import io.quorate.loadgen.load.Workload;
import io.quorate.loadgen.load.WriteLog;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a load on another store. Confined to the event loop during a block, and to the
 * sweep's thread between blocks.
 */
final class TemplateProtocol implements Protocol {
  private final TargetFile file;
  private final StoreClient client;
  private final WriteLog log;
  private final BitSet confirmed = new BitSet();
  private final BitSet failed = new BitSet();
  private String prefix = "";
  private long writes;
  private volatile @Nullable String firstFailure;

  TemplateProtocol(TargetFile file, StoreClient client, WriteLog log) {
    this.file = file;
    this.client = client;
    this.log = log;
  }

  /** Moves to new keys, so that a block neither inherits nor repairs the differences of another. */
  void beginBlock() {
    prefix = client.newKey() + "_";
    confirmed.clear();
    failed.clear();
  }

  /** The keys of the current block whose writes were all confirmed. */
  List<String> confirmedKeys() {
    return confirmed.stream()
        .filter(key -> !failed.get(key))
        .mapToObj(key -> prefix + key)
        .toList();
  }

  /** Of all blocks. */
  long writes() {
    return writes;
  }

  @Nullable String firstFailure() {
    return firstFailure;
  }

  @Override
  public HttpConnection connect(NodeUrl node) {
    return client.connect(node);
  }

  /** The quorum is the store's setting, not part of a request. */
  @Override
  public void setQuorum(int quorum, @Nullable Integer zones) {}

  @Override
  public void encodeWrite(long number, ByteBuf out) {
    Workload workload = log.workload();
    out.writeBytes(
        file.write.encode(
            file.leader,
            Map.of(
                "key",
                prefix + workload.key(number),
                "value",
                TextValues.padded(number, workload.value(number).length))));
  }

  @Override
  public void encodeRead(int node, int key, ByteBuf out) {
    throw new IllegalStateException("--target excludes --reads");
  }

  @Override
  public @Nullable String endWrite(long number, Response response) {
    writes++;
    int key = log.workload().key(number);
    if (client.isConfirmed(response)) {
      confirmed.set(key);
      return null;
    }
    failed.set(key);
    if (firstFailure == null) {
      firstFailure = TargetException.printable(response.describe());
    }
    return response.kind() + (Acknowledgements.hasSuccessStatus(response) ? " with an error" : "");
  }
}
