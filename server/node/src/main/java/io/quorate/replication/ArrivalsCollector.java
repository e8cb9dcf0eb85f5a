package io.quorate.replication;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.core.data.Key;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.peer.format.ArrivalsFormat;
import io.quorate.peer.format.ArrivalsFormat.Report;
import io.quorate.peer.link.FollowerLink;
import io.quorate.replication.api.LeaderReplica.Arrivals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Collects the followers' arrival counts on request. Owned by the leader's loop. */
final class ArrivalsCollector {

  private static final long TIMEOUT_SECONDS = 1;

  private final EventLoop loop;
  private final LeaderHandle leader;
  private final List<FollowerLink> links;

  /** The collection in progress, which concurrent requests share; else a completed one. */
  private CompletableFuture<Arrivals> current =
      CompletableFuture.completedFuture(new Arrivals(List.of(), 0));

  ArrivalsCollector(EventLoop loop, LeaderHandle leader, List<FollowerLink> links) {
    this.loop = loop;
    this.leader = leader;
    this.links = links;
  }

  /** Leaves out the followers that are not connected, or do not respond in time. */
  CompletableFuture<Arrivals> collect(long nowNanos) {
    assert loop.inEventLoop();
    if (current.isDone()) {
      List<CompletableFuture<Optional<Report>>> reports =
          IntStream.range(0, links.size())
              .mapToObj(follower -> request(follower, nowNanos))
              .toList();
      current =
          CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new))
              .thenApplyAsync(all -> merge(reports), loop);
    }
    return current;
  }

  private CompletableFuture<Optional<Report>> request(int follower, long nowNanos) {
    if (!leader.isServing() || !leader.followers().isConnected(follower, nowNanos)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return links
        .get(follower)
        .request(ArrivalsFormat.PATH, Unpooled.EMPTY_BUFFER)
        .thenApply(body -> Optional.of(ArrivalsFormat.read(Unpooled.wrappedBuffer(body))))
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(noReport -> Optional.empty());
  }

  private Arrivals merge(List<CompletableFuture<Optional<Report>>> reports) {
    List<Arrivals.AtFollower> followers = new ArrayList<>();
    Set<Key> keys = new HashSet<>();
    for (int follower = 0; follower < reports.size(); follower++) {
      Report report = reports.get(follower).join().orElse(null);
      if (report != null) {
        followers.add(
            new Arrivals.AtFollower(
                links.get(follower).nodeId(), report.counts(), report.overtakenKeys().size()));
        keys.addAll(report.overtakenKeys());
      }
    }
    return new Arrivals(followers, keys.size());
  }
}
