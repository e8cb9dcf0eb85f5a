package io.quorate.client.cluster;

import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.ClientThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the nodes of a cluster, and where requests should go. Refreshes both in the background,
 * from the first response until the transport is closed, also without requests. Thread-safe.
 */
public final class Router {
  /** This long after a search, another runs in the background, which also finds new nodes. */
  private static final Duration REFRESH = Duration.ofSeconds(10);

  /**
   * Another cluster may take over a reported address. So after this time without a search, or
   * without a request, the token goes there only after a search.
   */
  private static final Duration MAX_REPORTED_AGE = REFRESH.multipliedBy(2);

  /** Keeps concurrent requests from all writing {@link #usedNanos}. */
  private static final Duration USE_PRECISION = Duration.ofMillis(100);

  /** A {@link #provisional} route is first refreshed this soon. */
  private static final Duration FIRST_REFRESH = Duration.ofMillis(250);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /**
   * Where requests go.
   *
   * @param leader whether the node led when it was found. Any other node has to forward
   * @param epoch of the cluster when the node was found
   * @param leaderId the leader that the node has named; null for none
   */
  public record Route(
      NodeUrl url, boolean leader, long epoch, long foundNanos, @Nullable String leaderId) {
    /** A route that names no leader. */
    public Route(NodeUrl url, boolean leader, long epoch, long foundNanos) {
      this(url, leader, epoch, foundNanos, null);
    }
  }

  /** No node of the cluster has responded. */
  public static final class NoRouteException extends IOException {
    private static final long serialVersionUID = 1;
    private final Diagnosis diagnosis;
    private final boolean permanent;

    private NoRouteException(String message, Diagnosis diagnosis, boolean permanent) {
      super(message);
      this.diagnosis = diagnosis;
      this.permanent = permanent;
    }

    public Diagnosis diagnosis() {
      return diagnosis;
    }

    public LeaderSearch.Failure failure() {
      return LeaderSearch.Failure.of(diagnosis, permanent);
    }

    /** Whether no address can work with the client's settings. */
    public boolean isPermanent() {
      return permanent;
    }
  }

  private final Transport transport;
  private final ClientThreads threads;
  private final @Nullable Consumer<Route> onLeaderChange;
  private final List<Candidate> given;
  private final AtomicReference<@Nullable Route> toLeader = new AtomicReference<>();
  private final AtomicReference<@Nullable Route> toFollower = new AtomicReference<>();
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final AtomicBoolean refreshingFollower = new AtomicBoolean();
  private final AtomicBoolean timerSet = new AtomicBoolean();

  /** When the latest search has ended. */
  private volatile long searchedNanos = System.nanoTime();

  /** About when a request has last taken the route to the leader. */
  private volatile long usedNanos = System.nanoTime();

  /** Lets concurrent calls share one search. */
  private final ReentrantLock searching = new ReentrantLock();

  /** The nodes that the latest leader has reported, and that leader. */
  private volatile List<Candidate> reported = List.of();

  /** The leaders that other nodes have named since then, and that were out of reach. */
  private volatile List<Candidate> named = List.of();

  /** Whether a node has ever responded. */
  private volatile boolean reached;

  /** The age at which the route to the leader is refreshed. Written under this. */
  private volatile long refreshNanos = REFRESH.toNanos();

  /** The latest leader found. Guarded by this. */
  private @Nullable Route lastLeader;

  /** Whether the node does not lead or takes no sequences, which may change. Guarded by this. */
  private boolean provisional;

  /** Written under this. */
  private volatile boolean acceptsSequences;

  /** That of the latest route with a long attempt. Guarded by this. */
  private @Nullable RouteMonitor monitor;

  public Router(Transport transport, List<NodeUrl> nodes) {
    this(transport, nodes, new ClientThreads(), null);
  }

  /** The consumer of new leaders must not block. */
  public Router(
      Transport transport,
      List<NodeUrl> nodes,
      ClientThreads threads,
      @Nullable Consumer<Route> onLeaderChange) {
    this.threads = threads;
    this.onLeaderChange = onLeaderChange;
    this.transport = transport;
    this.given = nodes.stream().map(Candidate::given).toList();
  }

  /** What {@link #leader} would return without a search; null if it needs one. Never blocks. */
  public @Nullable Route knownLeader() {
    Route route = toLeader.get();
    if (route == null || transport.credentials().awaitsToken()) {
      return null;
    }
    long nowNanos = System.nanoTime();
    long ageNanos = nowNanos - route.foundNanos();
    long idleNanos = nowNanos - usedNanos;
    if (isTooOldForToken(route, Math.max(ageNanos, idleNanos))) {
      invalidate(route);
      return null;
    }
    if (idleNanos > USE_PRECISION.toNanos()) {
      usedNanos = nowNanos;
    }
    if (ageNanos > refreshNanos) {
      startRefresh(route);
    }
    return route;
  }

  private boolean isTooOldForToken(Route route, long ageNanos) {
    return ageNanos > MAX_REPORTED_AGE.toNanos()
        && transport.credentials().hasToken()
        && !isGiven(route.url());
  }

  private boolean isGiven(NodeUrl url) {
    return given.contains(Candidate.given(url));
  }

  /**
   * A response or a stream has shown this epoch for the first time. No failure need reveal a new
   * leader, or new members. Never blocks.
   */
  public void onEpoch(long epoch) {
    Route route = toLeader.get();
    if (route != null && route.epoch() < epoch) {
      startRefresh(route);
    }
  }

  /** As {@link #knownLeader}, for {@link #follower}. */
  public @Nullable Route knownFollower() {
    Route route = toFollower.get();
    if (route == null || transport.credentials().awaitsToken()) {
      return null;
    }
    if (!isOld(route)) {
      return route;
    }
    if (isTooOldForToken(route, System.nanoTime() - route.foundNanos())) {
      return null;
    }
    if (refreshingFollower.compareAndSet(false, true)
        && !threads.tryStart("search", this::refreshFollower)) {
      refreshingFollower.set(false);
    }
    return route;
  }

  /** Whether the cluster has reported that it accepts sequenced writes. */
  public boolean acceptsSequences() {
    return acceptsSequences;
  }

  /** The leader if the client can reach it, or else another node. */
  public Route leader(Duration timeout) throws NoRouteException, InterruptedException {
    Route route = knownLeader();
    if (route != null) {
      return route;
    }
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    if (!searching.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new NoRouteException("no node has responded in time", Diagnosis.TIMEOUT, false);
    }
    try {
      route = toLeader.get();
      if (route != null) {
        // A refresh can restore the route after a refused token, which no search then reads again.
        transport.credentials().token();
        return route;
      }
      LeaderSearch.Result result =
          search(Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime())).plusMillis(1));
      NodeReport best = result.best();
      if (best == null) {
        // Where a node has responded before, a foreign page is a proxy's, and will pass.
        boolean passing = reached && result.diagnosis() == Diagnosis.NOT_A_NODE;
        throw new NoRouteException(
            result.describe(), result.diagnosis(), result.permanent() && !passing);
      }
      usedNanos = System.nanoTime();
      return remember(best);
    } finally {
      searching.unlock();
    }
  }

  static Route routeTo(NodeReport node) {
    return new Route(
        node.url(),
        node.isServingLeader(),
        node.status().getLong("epoch", 0),
        System.nanoTime(),
        node.status().getString("leader"));
  }

  private synchronized Route remember(NodeReport node) {
    Route route = routeTo(node);
    reached = true;
    // A follower that has just started does not know yet.
    acceptsSequences =
        node.status().getBoolean("sequenced_writes", false)
            || (acceptsSequences && !route.leader());
    boolean wasProvisional = toLeader.getAndSet(route) != null && provisional;
    provisional = !route.leader() || !acceptsSequences;
    long backoffNanos = wasProvisional ? 2 * refreshNanos : FIRST_REFRESH.toNanos();
    refreshNanos = provisional ? Math.min(backoffNanos, REFRESH.toNanos()) : REFRESH.toNanos();
    if (route.leader()) {
      reportIfChanged(route);
    }
    return route;
  }

  private void reportIfChanged(Route leader) {
    if (lastLeader != null && lastLeader.epoch() != leader.epoch()) {
      String message = "the leader is now " + leader.url() + ", in epoch " + leader.epoch();
      // The application's logging may block, and all calls wait for this search.
      threads
          .callbacks()
          .execute(() -> System.getLogger("io.quorate.client").log(Level.INFO, message));
      if (onLeaderChange != null) {
        onLeaderChange.accept(leader);
      }
    }
    lastLeader = leader;
  }

  /** The follower that responds first, or else the leader. */
  public Route follower(Duration timeout) throws NoRouteException, InterruptedException {
    Route leader = leader(timeout);
    Route route = knownFollower();
    return route != null ? route : searchFollower(leader, timeout);
  }

  private Route searchFollower(Route leader, Duration timeout) throws InterruptedException {
    CompletableFuture<NodeUrl> first = new CompletableFuture<>();
    CompletableFuture<?>[] probes =
        candidates().stream()
            .map(
                candidate ->
                    CompletableFuture.runAsync(
                        () -> {
                          if (Probe.of(candidate, transport, PROBE_TIMEOUT)
                                  instanceof Probe.Reached reached
                              && !reached.report().isServingLeader()
                              && reached.report().knowsLeader()) {
                            first.complete(candidate.url());
                          }
                        },
                        task -> threads.tryStart("search", task)))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(probes).thenRun(() -> first.complete(leader.url()));
    NodeUrl found;
    try {
      found = first.get(Math.min(timeout.toNanos(), PROBE_TIMEOUT.toNanos()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException noFollower) {
      found = leader.url();
    }
    boolean leads = leader.leader() && found.equals(leader.url());
    Route route = new Route(found, leads, leader.epoch(), System.nanoTime());
    toFollower.set(route);
    return route;
  }

  /** Makes the next request search again, unless another one has already replaced this route. */
  public void invalidate(Route failed) {
    toLeader.compareAndSet(failed, null);
    toFollower.compareAndSet(failed, null);
  }

  /** The monitor that the long attempts on this route share. */
  public synchronized RouteMonitor monitor(Route route) {
    if (monitor == null || !monitor.route().equals(route)) {
      monitor = new RouteMonitor(route, this, transport, threads);
    }
    return monitor;
  }

  /** Null if the URL is no longer that of a known node. */
  @Nullable Candidate candidateAt(NodeUrl url) {
    return candidates().stream().filter(node -> node.url().equals(url)).findFirst().orElse(null);
  }

  /** Searches through all known nodes now. */
  public LeaderSearch.Result search(Duration timeout) throws InterruptedException {
    LeaderSearch.Result result = LeaderSearch.quick(transport, threads, candidates(), timeout);
    NodeReport leader = result.leader();
    if (leader != null) {
      Candidate itself =
          new Candidate(leader.url(), leader.id(), leader.status().getString("cluster_id"));
      reported = Stream.concat(Stream.of(itself), leader.followerCandidates().stream()).toList();
      named = List.of();
    } else if (!result.others().isEmpty()) {
      named = result.others().stream().flatMap(node -> node.leaderCandidates().stream()).toList();
    }
    searchedNanos = System.nanoTime();
    if (result.best() != null) {
      setTimer(REFRESH.toNanos());
    }
    return result;
  }

  /** The nodes to try, in this order, with a watch that this one has refused. */
  public WatchHosts otherWatchHosts(Route refused) throws InterruptedException {
    return WatchHosts.rank(
        LeaderSearch.probeAll(transport, threads, candidates(), PROBE_TIMEOUT), refused);
  }

  /** The reports of those followers that respond within a second. */
  public List<NodeReport> followersOf(NodeReport leader) throws InterruptedException {
    List<Candidate> voters =
        leader.voterCandidates().stream()
            .map(voter -> isGiven(voter.url()) ? Candidate.given(voter.url()) : voter)
            .toList();
    return LeaderSearch.probeAll(transport, threads, voters, PROBE_TIMEOUT);
  }

  private List<Candidate> candidates() {
    Set<NodeUrl> seen = new HashSet<>();
    return Stream.of(given, reported, named)
        .flatMap(List::stream)
        .filter(candidate -> seen.add(candidate.url()))
        .toList();
  }

  private static boolean isOld(Route route) {
    return System.nanoTime() - route.foundNanos() > REFRESH.toNanos();
  }

  /** The timer does not keep the router reachable, because a client need not be closed. */
  private void setTimer(long delayNanos) {
    WeakReference<Router> reference = new WeakReference<>(this);
    Runnable task = () -> Optional.ofNullable(reference.get()).ifPresent(Router::onTimer);
    if (timerSet.compareAndSet(false, true) && !threads.trySchedule(task, delayNanos)) {
      timerSet.set(false);
    }
  }

  private void onTimer() {
    if (transport.isClosed()) {
      return;
    }
    long leftNanos = searchedNanos + REFRESH.toNanos() - System.nanoTime();
    timerSet.set(false);
    setTimer(leftNanos > 0 ? leftNanos : REFRESH.toNanos());
    if (leftNanos <= 0
        && refreshing.compareAndSet(false, true)
        && !threads.tryStart("search", this::refresh)) {
      refreshing.set(false);
    }
  }

  private void refreshFollower() {
    try {
      searchFollower(leader(PROBE_TIMEOUT), PROBE_TIMEOUT);
    } catch (NoRouteException noResponse) {
      // Reads keep their follower until it fails, and the next one triggers another refresh.
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      refreshingFollower.set(false);
    }
  }

  private void startRefresh(Route route) {
    if (refreshing.compareAndSet(false, true) && !threads.tryStart("search", this::refresh)) {
      postponeRefresh(route);
    }
  }

  private synchronized void postponeRefresh(Route route) {
    refreshNanos = System.nanoTime() - route.foundNanos() + FIRST_REFRESH.toNanos();
    refreshing.set(false);
  }

  private void refresh() {
    try {
      NodeReport best = search(PROBE_TIMEOUT).best();
      if (best != null) {
        remember(best);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      refreshing.set(false);
    }
  }
}
