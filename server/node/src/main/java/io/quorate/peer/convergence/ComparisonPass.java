package io.quorate.peer.convergence;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.compare.Comparison;
import io.quorate.core.compare.Findings;
import io.quorate.core.compare.Range;
import io.quorate.core.compare.RangeRequest;
import io.quorate.core.compare.Standing;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs one {@link Comparison} over the links, and delivers its verdicts. Owned by the loop. */
final class ComparisonPass implements Comparison.Port {

  enum Pace {
    /** For a waiting client. */
    FULL_SPEED,
    /** With small ranges, and a pause after each. */
    BACKGROUND
  }

  /** How long a connected follower may take over one request. */
  static final long FOLLOWER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** How long a report waits for a digest that cannot change its verdict. */
  private static final long DIGEST_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a follower may take over its first reply, even if a client's timeout has passed. */
  private static final long MIN_FIRST_REPLY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int BACKGROUND_RANGE_BYTES = 256 << 10;

  /** In the background, a pause is this many times as long as the read before it. */
  private static final int PAUSE_FACTOR = 64;

  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ComparedCluster cluster;
  private final KnownDifferences known;
  private final WholeStores wholeStores;
  private final long version;
  private final Pace pace;
  private final long firstReplyNanos;
  private final Comparison comparison;
  private final CompletableFuture<Convergence> result = new CompletableFuture<>();

  /** The followers that have replied. A brief loss of one does not waste a background pass. */
  private final Set<Integer> participants = new HashSet<>();

  /** The followers whose reply has timed out. A request for their digests would only do so, too. */
  private final Set<Integer> silent = new HashSet<>();

  private long pauseNanos;
  private boolean publishedEarly;

  /**
   * @param version followers that have not acknowledged all through it are not compared
   * @param timeoutNanos limits the wait for a follower's first reply. A frozen follower still looks
   *     connected for a link timeout
   * @param heapBytes for the fingerprints of all nodes together
   */
  ComparisonPass(
      ComparedCluster cluster,
      KnownDifferences known,
      WholeStores wholeStores,
      long version,
      Pace pace,
      long timeoutNanos,
      long heapBytes) {
    this.cluster = cluster;
    this.known = known;
    this.wholeStores = wholeStores;
    this.version = version;
    this.pace = pace;
    this.firstReplyNanos =
        Math.min(Math.max(timeoutNanos, MIN_FIRST_REPLY_NANOS), FOLLOWER_TIMEOUT_NANOS);
    int followers = cluster.links().size();
    long share = heapBytes / (1 + (long) Comparison.FOLLOWER_FACTOR * followers);
    int limit =
        pace == Pace.BACKGROUND
            ? BACKGROUND_RANGE_BYTES
            : Range.MAX_BYTES / Comparison.FOLLOWER_FACTOR;
    this.comparison =
        new Comparison(
            cluster.core().state(),
            followers,
            cluster.leader().followers().voterMask(),
            version,
            (int) Math.min(share, limit),
            this);
  }

  /** Cancelling the result ends the pass. The end of the leadership cancels it, too. */
  CompletableFuture<Convergence> start() {
    IntStream.rangeClosed(0, cluster.links().size())
        .filter(cluster::isDiverged)
        .forEach(comparison::distrust);
    comparison.start();
    return result;
  }

  @Override
  public void read(Range range) {
    after(pauseNanos, () -> readNow(range));
  }

  private void readNow(Range range) {
    long startNanos = System.nanoTime();
    then(
        cluster.local().read(range),
        contents -> {
          if (pace == Pace.BACKGROUND) {
            pauseNanos = Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (System.nanoTime() - startNanos));
          }
          comparison.onRead(range, contents);
        },
        result::completeExceptionally);
  }

  @Override
  public void request(int follower, RangeRequest request) {
    long timeoutNanos = participants.contains(follower) ? FOLLOWER_TIMEOUT_NANOS : firstReplyNanos;
    long deadlineNanos = System.nanoTime() + timeoutNanos;
    after(0, () -> attempt(follower, request, deadlineNanos));
  }

  private void attempt(int follower, RangeRequest request, long deadlineNanos) {
    String reason = cluster.whyNotComparable(follower, version);
    if (reason != null) {
      // A client must not wait for a lost follower here. Comparisons retries within its timeout.
      if (pace == Pace.BACKGROUND
          && participants.contains(follower)
          && System.nanoTime() - deadlineNanos < 0) {
        after(RETRY_NANOS, () -> attempt(follower, request, deadlineNanos));
      } else {
        comparison.skip(follower, reason);
      }
      return;
    }
    then(
        send(follower, ComparisonFormat.RANGE, ComparisonFormat.write(request))
            .orTimeout(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
            .thenApply(
                body ->
                    ComparisonFormat.readReply(Unpooled.wrappedBuffer(body), request.version())),
        reply -> {
          participants.add(follower);
          comparison.onReply(follower, reply);
        },
        failure -> {
          if (System.nanoTime() - deadlineNanos < 0) {
            after(RETRY_NANOS, () -> attempt(follower, request, deadlineNanos));
          } else {
            if (failure.getCause() instanceof TimeoutException) {
              silent.add(follower);
            }
            comparison.skip(follower, "is catching up, or responds too slowly");
          }
        });
  }

  /**
   * The rest of a background pass can take minutes, so the first difference takes effect at once.
   * Further ones wait for the end, which shows whether enough sound nodes are left. A known one is
   * repeated at once, because its node may have restarted and forgotten it.
   */
  @Override
  public void foundDifference(Findings soFar) {
    if (pace == Pace.BACKGROUND && !publishedEarly && (!known.any() || !blamesAnotherNode(soFar))) {
      publishedEarly = true;
      publish(soFar);
    }
  }

  private boolean blamesAnotherNode(Findings findings) {
    return IntStream.range(0, findings.nodes().size())
        .anyMatch(
            node -> findings.standingOf(node) == Standing.DIVERGED && !cluster.isDiverged(node));
  }

  @Override
  public void completed(Findings findings) {
    Map<Integer, BucketSums> digests = new HashMap<>();
    List<CompletableFuture<?>> pending = publish(findings);
    for (int follower = 0; follower < cluster.links().size(); follower++) {
      boolean skipped = findings.nodes().get(follower + 1).skipped() != null;
      if (pace == Pace.FULL_SPEED
          && skipped
          && cluster.isConnected(follower)
          && !silent.contains(follower)) {
        pending.add(requestWholeStore(follower, digests));
      }
    }
    // A lost verdict is no failure: the leader compares again while a difference is known. The
    // findings also stand if this leader hands over meanwhile.
    CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new))
        .handleAsync(
            (delivered, lost) -> ConvergenceReports.of(cluster, version, findings, digests),
            cluster.loop())
        .thenApply(result::complete)
        .exceptionally(result::completeExceptionally);
  }

  /** Applies the verdicts on this node, and returns their deliveries to the followers. */
  private List<CompletableFuture<?>> publish(Findings findings) {
    known.update(findings);
    cluster
        .local()
        .accept(verdict(findings, Findings.LEADER, cluster.core().process()), System.nanoTime());
    List<CompletableFuture<?>> deliveries = new ArrayList<>();
    for (int follower : participants) {
      if (cluster.isConnected(follower)) {
        Verdict verdict =
            verdict(findings, follower + 1, findings.nodes().get(follower + 1).process());
        deliveries.add(send(follower, ComparisonFormat.VERDICT, ComparisonFormat.write(verdict)));
      }
    }
    return deliveries;
  }

  private Verdict verdict(Findings findings, int node, ProcessIdentity process) {
    return new Verdict(
        cluster.leader().leadership(),
        process,
        findings.standingOf(node),
        findings.nodes().get(node).unlikeMajority(),
        findings.allAgree());
  }

  /** Clients get the digest of a follower that was not compared, too. */
  private CompletableFuture<?> requestWholeStore(int follower, Map<Integer, BucketSums> into) {
    return wholeStores
        .request(follower)
        .orTimeout(DIGEST_TIMEOUT_NANOS, TimeUnit.NANOSECONDS)
        .thenAcceptAsync(sums -> into.put(follower + 1, sums), cluster.loop());
  }

  private CompletableFuture<byte[]> send(int follower, String path, ByteBuf body) {
    return cluster
        .links()
        .get(follower)
        .request(path, body)
        .orTimeout(FOLLOWER_TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
  }

  private <T> void then(
      CompletionStage<T> stage,
      Consumer<? super T> onSuccess,
      Consumer<? super Throwable> onFailure) {
    stage.whenCompleteAsync(
        (value, failure) ->
            run(failure == null ? () -> onSuccess.accept(value) : () -> onFailure.accept(failure)),
        cluster.loop());
  }

  private void after(long delayNanos, Runnable step) {
    cluster.loop().schedule(() -> run(step), delayNanos, TimeUnit.NANOSECONDS);
  }

  /** Once the leadership has ended, another leader's writes would look like differences. */
  private void run(Runnable step) {
    if (!cluster.isLeading()) {
      result.cancel(false);
    }
    if (result.isDone()) {
      return;
    }
    try {
      step.run();
    } catch (RuntimeException bug) {
      result.completeExceptionally(bug);
    }
  }
}
