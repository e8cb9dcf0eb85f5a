package io.quorate.peer.convergence;

import io.netty.buffer.Unpooled;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Requests the digests of all data of followers. Each costs a scan that cannot be cancelled, so a
 * follower gets one request at a time. Owned by the loop.
 */
final class WholeStores {

  private final ComparedCluster cluster;
  private final Map<Integer, CompletableFuture<byte[]>> latest = new HashMap<>();

  WholeStores(ComparedCluster cluster) {
    this.cluster = cluster;
  }

  /** The result may be that of an earlier request, and says which versions it covers. */
  CompletableFuture<BucketSums> request(int follower) {
    CompletableFuture<byte[]> response = latest.get(follower);
    if (response == null || response.isDone()) {
      response = cluster.links().get(follower).request(DigestFormat.DIGESTS, Unpooled.EMPTY_BUFFER);
      latest.put(follower, response);
    }
    return response.thenApply(body -> DigestFormat.readSums(Unpooled.wrappedBuffer(body)));
  }
}
