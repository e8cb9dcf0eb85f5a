package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.core.data.Membership;
import io.quorate.peer.format.LinkTestFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of a test of the link between two followers. That link is clearly wider than the
 * leader's if it transfers in one link timeout what all of those together have transferred in two,
 * while the leader's link to the same follower does not even transfer half of that. Without the
 * second test, slow followers would look like narrow links. Owned by the core's loop.
 */
public final class LinkTests {
  private static final Logger LOG = LoggerFactory.getLogger(LinkTests.class);

  /** An injected delay above this part of a link timeout may be the reason for the lag. */
  private static final int MAX_DELAY_DIVISOR = 4;

  private static final int MIN_BYTES = 2 * BandwidthProbe.PING_BYTES;

  private final EventLoop loop;
  private final Function<String, @Nullable LinkPool> pools;
  private final long timeoutNanos;

  /** The members to which this node is sending. */
  private final Set<String> running = new HashSet<>();

  /**
   * @param pools creates a pool for a member's URL; returns null if it must not be contacted
   */
  LinkTests(EventLoop loop, Function<String, @Nullable LinkPool> pools, long timeoutNanos) {
    this.loop = loop;
    this.pools = pools;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * On the leader: has a follower test its link to another.
   *
   * @param onWider not called if the test fails for any reason
   */
  void compare(
      List<FollowerLink> links, int sender, int receiver, Membership members, Runnable onWider) {
    FollowerLink from = links.get(sender);
    FollowerLink to = links.get(receiver);
    if (from.delay().maxNanos() > timeoutNanos / MAX_DELAY_DIVISOR) {
      return;
    }
    long recentBytes = links.stream().mapToLong(FollowerLink::recentBytes).sum();
    int bytes = (int) Math.min(Math.max(recentBytes, MIN_BYTES), LinkTestFormat.MAX_BYTES);
    int node = members.nodeOf(receiver);
    ByteBuf request =
        LinkTestFormat.writeRequest(Unpooled.buffer(), new LinkTestFormat.Request(node, bytes));
    from.request(LinkTestFormat.PATH, request)
        .thenApply(LinkTestFormat::hasPassed)
        .thenCombine(
            run(new LinkTestFormat.Request(node, bytes / 2), members),
            (theirs, own) -> theirs && !own)
        .whenComplete(
            (wider, failure) -> {
              String link = "the link from " + from.nodeId() + " to " + to.nodeId();
              if (failure != null) {
                LOG.info("followers lag, and {} could not be tested", link);
              } else if (wider) {
                LOG.info("followers lag, and {} is wider than this node's", link);
                onWider.run();
              } else {
                LOG.info("followers lag, but {} is not clearly wider than this node's", link);
              }
            });
  }

  /** Tests a link of this node, and completes with whether it has passed. */
  public CompletionStage<Boolean> run(
      LinkTestFormat.Request request, @Nullable Membership members) {
    if (members == null
        || request.node() >= members.urls().size()
        || request.node() == members.self()) {
      return CompletableFuture.completedStage(false);
    }
    String url = members.urls().get(request.node());
    LinkPool pool = pools.apply(url);
    if (pool == null || !running.add(url)) {
      return CompletableFuture.completedStage(false);
    }
    return new BandwidthProbe(pool, request.bytes(), timeoutNanos)
        .run(loop)
        .whenComplete((passed, failure) -> running.remove(url));
  }
}
