package io.quorate.peer.link;

import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.Membership;
import io.quorate.peer.connect.NameResolver;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the addresses of all other nodes known in advance. A follower connects to none of them
 * until its leader fails, perhaps together with a name server. Owned by the core's loop.
 */
final class PeerNames {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private List<String> urls = List.of();
  private List<String> hosts = List.of();
  private long prefetchedNanos;

  /** Call this every few to tens of milliseconds. */
  void tick(@Nullable Membership members, long nowNanos) {
    if (members == null) {
      return;
    }
    if (!members.urls().equals(urls)) {
      urls = members.urls();
      hosts =
          members.others().stream()
              .flatMap(url -> HttpUrl.parse(url).stream())
              .map(HttpUrl::host)
              .toList();
    } else if (nowNanos - prefetchedNanos < INTERVAL_NANOS) {
      return;
    }
    prefetchedNanos = nowNanos;
    hosts.forEach(NameResolver.PLATFORM::prefetch);
  }
}
