package io.quorate.peer.link;

import io.netty.buffer.ByteBufAllocator;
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

/**
 * Both sides of a test of the link between two followers. That link is clearly wider than the
 * leader's if it carries in one link timeout what all of those together have carried in two. Owned
 * by the core's loop.
 */
public final class LinkTests {
  /** An injected delay above this part of a link timeout may be the reason for the lag. */
  private static final int MAX_DELAY_DIVISOR = 4;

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
   * On the leader: has a follower test its link to the member with this index.
   *
   * @param onWider not called if the test fails for any reason
   */
  void request(List<FollowerLink> links, int sender, int node, Runnable onWider) {
    long bytes = links.stream().mapToLong(FollowerLink::recentBytes).sum();
    FollowerLink link = links.get(sender);
    if (bytes > LinkTestFormat.MAX_BYTES
        || link.delay().maxNanos() > timeoutNanos / MAX_DELAY_DIVISOR) {
      return;
    }
    var request = new LinkTestFormat.Request(node, (int) Math.max(1, bytes));
    link.request(
            LinkTestFormat.PATH,
            LinkTestFormat.writeRequest(ByteBufAllocator.DEFAULT.buffer(), request))
        .thenAccept(
            response -> {
              if (LinkTestFormat.hasPassed(response)) {
                onWider.run();
              }
            });
  }

  /** On a follower: runs the test, and completes with whether the link has passed it. */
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
