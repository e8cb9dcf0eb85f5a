package io.quorate.peer.connect;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names of other nodes as the platform does, again each time. Each name has at most
 * one lookup in progress, on a thread of its own, so a slow lookup delays neither an event loop nor
 * another name. While a lookup is slow or fails, the last known addresses are used. Thread-safe.
 */
public final class NameResolver {
  /** The resolver of this process, so that replication and forwarding share what it knows. */
  public static final NameResolver PLATFORM =
      new NameResolver(host -> List.of(InetAddress.getAllByName(host)));

  /** How long to wait for a lookup if there is a last known address. */
  private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** {@link #prefetch} keeps an address for this long. */
  private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * Far more names than a cluster has nodes. Beyond this number, those without a lookup in progress
   * are forgotten.
   */
  private static final int MAX_NAMES = 1024;

  /** Looks a name up, and may block. */
  interface Lookup {
    List<InetAddress> addressesOf(String host) throws UnknownHostException;
  }

  /**
   * The latest lookup of a name.
   *
   * @param earlier the addresses that the last successful lookup before it found; null if there was
   *     none
   */
  private record Attempt(
      CompletableFuture<List<InetAddress>> result,
      long startedNanos,
      @Nullable List<InetAddress> earlier) {
    boolean hasSucceeded() {
      return result.isDone() && !result.isCompletedExceptionally();
    }

    @Nullable List<InetAddress> lastKnown() {
      return hasSucceeded() ? result.join() : earlier;
    }
  }

  private final Lookup lookup;
  private final Executor threads =
      Executors.newCachedThreadPool(new DefaultThreadFactory("resolver", true));
  private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

  /** Empty if there is none. */
  private volatile String fallbackSuffix = "";

  NameResolver(Lookup lookup) {
    this.lookup = lookup;
  }

  /**
   * From now on, a name also has the addresses of its first label with this suffix, after its own.
   * A stable address there, such as that of a Kubernetes Service, reaches a node that has moved
   * while DNS caches still have its old address, or none.
   */
  public void fallBackOn(String suffix) {
    fallbackSuffix = suffix;
  }

  /**
   * Fails if no address of the name is known, and none is found in time. IP addresses need no
   * lookup.
   */
  public CompletionStage<List<InetAddress>> resolve(String host, long timeoutNanos) {
    if (isAddress(host)) {
      return CompletableFuture.supplyAsync(() -> lookUp(host), Runnable::run);
    }
    CompletableFuture<List<InetAddress>> own = resolveName(host, timeoutNanos);
    String suffix = fallbackSuffix;
    return suffix.isEmpty()
        ? own
        : merge(own, resolveName(host.split("\\.", 2)[0] + suffix, timeoutNanos));
  }

  /** Once one lookup has succeeded, the other has little time left. Fails as the first does. */
  private static CompletionStage<List<InetAddress>> merge(
      CompletableFuture<List<InetAddress>> first, CompletableFuture<List<InetAddress>> second) {
    first.thenRun(() -> second.completeOnTimeout(List.of(), MAX_WAIT_NANOS, TimeUnit.NANOSECONDS));
    second.thenRun(() -> first.completeOnTimeout(List.of(), MAX_WAIT_NANOS, TimeUnit.NANOSECONDS));
    return first
        .exceptionally(failure -> List.of())
        .thenCombine(
            second.exceptionally(failure -> List.of()),
            (preferred, others) ->
                Stream.concat(preferred.stream(), others.stream()).distinct().toList())
        .thenCompose(all -> all.isEmpty() ? first : CompletableFuture.completedFuture(all));
  }

  private CompletableFuture<List<InetAddress>> resolveName(String host, long timeoutNanos) {
    Attempt attempt = start(host);
    List<InetAddress> known = attempt.earlier();
    if (known == null) {
      return attempt.result().copy().orTimeout(timeoutNanos, TimeUnit.NANOSECONDS);
    }
    long waitNanos = Math.max(0, attempt.startedNanos() + MAX_WAIT_NANOS - System.nanoTime());
    return attempt
        .result()
        .exceptionally(failure -> known)
        .completeOnTimeout(known, waitNanos, TimeUnit.NANOSECONDS);
  }

  /** Looks the name up in the background, unless a recent address is known. */
  public void prefetch(String host) {
    Attempt latest = attempts.get(host);
    boolean recent =
        latest != null
            && latest.hasSucceeded()
            && System.nanoTime() - latest.startedNanos() < REFRESH_NANOS;
    if (!recent && !isAddress(host)) {
      start(host);
    }
  }

  /** Starts a lookup, or returns the one in progress. */
  private Attempt start(String host) {
    if (attempts.size() > MAX_NAMES) {
      attempts.values().removeIf(attempt -> attempt.result().isDone());
    }
    return attempts.compute(
        host,
        (name, latest) ->
            latest != null && !latest.result().isDone()
                ? latest
                : new Attempt(
                    CompletableFuture.supplyAsync(() -> lookUp(name), threads),
                    System.nanoTime(),
                    latest == null ? null : latest.lastKnown()));
  }

  private static boolean isAddress(String host) {
    return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
  }

  private List<InetAddress> lookUp(String host) {
    try {
      return lookup.addressesOf(host);
    } catch (UnknownHostException unknown) {
      throw new CompletionException(unknown);
    }
  }
}
