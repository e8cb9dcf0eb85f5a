package io.quorate.loadgen.grader.external;

import io.netty.buffer.ByteBuf;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.load.Protocol;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import io.quorate.loadgen.grader.verdict.KeyLog;
import java.util.DoubleSummaryStatistics;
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
  private final Auditor auditor;
  private KeyLog block = new KeyLog();
  private DoubleSummaryStatistics latenciesMs = new DoubleSummaryStatistics();
  private String prefix = "";
  private long writes;
  private volatile @Nullable String firstFailure;

  TemplateProtocol(TargetFile file, StoreClient client, WriteLog log, Auditor auditor) {
    this.file = file;
    this.client = client;
    this.log = log;
    this.auditor = auditor;
  }

  /** Moves to new keys, so that a block neither inherits nor repairs the differences of another. */
  void beginBlock() {
    prefix = client.newKey() + "_";
    block = new KeyLog();
    latenciesMs = new DoubleSummaryStatistics();
  }

  /** The writes of the current block. */
  KeyLog block() {
    return block;
  }

  /** Of the current block's confirmed writes. */
  DoubleSummaryStatistics latenciesMs() {
    return latenciesMs;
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
    String key = prefix + log.workload().key(number);
    if (auditor.record(key, TextValues.label(number), response, block, true)) {
      latenciesMs.accept((response.arrivedNanos() - response.sentNanos()) / 1e6);
      return null;
    }
    if (firstFailure == null) {
      firstFailure = TargetException.printable(response.describe());
    }
    return response.kind() + (Acknowledgements.hasSuccessStatus(response) ? " with an error" : "");
  }
}
