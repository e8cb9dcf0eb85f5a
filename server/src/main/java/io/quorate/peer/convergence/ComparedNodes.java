package io.quorate.peer.convergence;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.leader.Leader;
import io.quorate.peer.convergence.DigestFormat.Bucket;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import io.quorate.peer.convergence.DigestFormat.KeyDigest;
import io.quorate.peer.link.FollowerLink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Queries the leader and its followers on behalf of a {@link ConvergenceCheck}, which does not run
 * on the leader's thread.
 */
public final class ComparedNodes implements ConvergenceCheck.Nodes {

  /** A follower that has caught up responds within this time, unless its store is very large. */
  private static final long MIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final EventLoop loop;
  private final Leader leader;
  private final List<FollowerLink> links;
  private final Supplier<ConvergenceCheck.ClusterState> clusterState;
  private final long deadlineNanos;

  /**
   * Queries the followers over their links, as long as the leadership lasts.
   *
   * @param links this leadership's links, in the order of the followers
   * @param clusterState called on the leader's loop
   * @param deadlineNanos when to stop waiting for followers; each still gets at least a second
   */
  public ComparedNodes(
      EventLoop loop,
      Leader leader,
      List<FollowerLink> links,
      Supplier<ConvergenceCheck.ClusterState> clusterState,
      long deadlineNanos) {
    this.loop = loop;
    this.leader = leader;
    this.links = links;
    this.clusterState = clusterState;
    this.deadlineNanos = deadlineNanos;
  }

  @Override
  public ConvergenceCheck.ClusterState clusterState() {
    return onLoop(clusterState);
  }

  @Override
  public BucketSums leaderSums() {
    long applied = lastVersion();
    StoreDigester digester = StoreDigester.of(leader.store());
    return BucketSums.of(leadership(), digester, applied, lastVersion());
  }

  private long lastVersion() {
    return onLoop(leader::lastVersion);
  }

  private Leadership leadership() {
    return onLoop(leader::leadership);
  }

  private <T> T onLoop(Supplier<T> read) {
    return CompletableFuture.supplyAsync(read, loop).join();
  }

  @Override
  public Optional<BucketSums> followerSums(int follower) {
    return request(follower, DigestFormat.DIGESTS, new byte[0], DigestFormat::readSums);
  }

  @Override
  public Map<Key, KeyDigest> leaderBucket(int bucket) {
    ByteBuf written = Unpooled.buffer();
    DigestFormat.writeBucket(written, leadership(), leader.store(), bucket);
    return DigestFormat.readBucket(written).entries();
  }

  @Override
  public Optional<Map<Key, KeyDigest>> followerBucket(int follower, int bucket) {
    return request(
            follower, DigestFormat.BUCKET, new byte[] {(byte) bucket}, DigestFormat::readBucket)
        .filter(response -> response.leadership().equals(leadership()))
        .map(Bucket::entries);
  }

  /** Blocks until the follower has responded, its link has failed, or the timeout has expired. */
  private <T> Optional<T> request(
      int follower, String path, byte[] body, Function<ByteBuf, T> reader) {
    try {
      byte[] response =
          CompletableFuture.completedFuture(path)
              .thenComposeAsync(requestPath -> requestOnLoop(follower, requestPath, body), loop)
              .orTimeout(timeoutNanos(), TimeUnit.NANOSECONDS)
              .join();
      return Optional.of(reader.apply(Unpooled.wrappedBuffer(response)));
    } catch (CompletionException | CorruptedFrameException noResponse) {
      return Optional.empty();
    }
  }

  /** Does not use a closed link, because nothing would time out the request. */
  private CompletableFuture<byte[]> requestOnLoop(int follower, String path, byte[] body) {
    return clusterState.get().leading()
        ? links.get(follower).request(path, Unpooled.wrappedBuffer(body))
        : CompletableFuture.failedFuture(new IllegalStateException("the leadership has ended"));
  }

  private long timeoutNanos() {
    return Math.max(MIN_TIMEOUT_NANOS, deadlineNanos - System.nanoTime());
  }
}
