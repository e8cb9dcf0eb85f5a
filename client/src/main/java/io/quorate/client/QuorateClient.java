package io.quorate.client;

import io.quorate.client.call.Access;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Calls;
import io.quorate.client.call.ClusterReader;
import io.quorate.client.call.Dispatcher;
import io.quorate.client.call.PagingIterator;
import io.quorate.client.call.Reporter;
import io.quorate.client.call.Retries;
import io.quorate.client.call.Shutdown;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Transport;
import io.quorate.client.lock.HolderTracker;
import io.quorate.client.lock.LockCalls;
import io.quorate.client.lock.LockClaim;
import io.quorate.client.lock.LockWait;
import io.quorate.client.lock.Locks;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.watch.WatchFilter;
import io.quorate.client.watch.Watches;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of one cluster. Thread-safe: create one, and share it.
 *
 * <pre>{@code
 * try (QuorateClient client = QuorateClient.connect("http://127.0.0.1:8080")) {
 *   client.put("greeting", "hello");
 *   String greeting = client.get("greeting").orElseThrow().text();
 * }
 * }</pre>
 *
 * <p>A call finds the leader, and retries until its timeout. A write is applied at most once. It
 * fails with a {@link NotAppliedException} or an {@link UnknownOutcomeException}. An interrupt ends
 * a call in the same way, and the thread stays interrupted.
 */
public final class QuorateClient implements AutoCloseable {

  static {
    Access.install(new PackageAccess());
  }

  private final Calls calls;
  private final Dispatcher dispatcher;
  private final ClusterReader cluster;
  private final Caller caller;
  private final Duration timeout;

  private final AsyncClient async;
  private final Watches watches;

  /** What {@link #close} has to close. */
  private final Locks locks = new Locks();

  private final Shutdown shutdown;

  QuorateClient(
      List<NodeUrl> nodes,
      Credentials credentials,
      Duration timeout,
      boolean idempotent,
      @Nullable ClientListener listener) {
    ClientThreads threads = new ClientThreads();
    Transport transport = new Transport(credentials, null, threads);
    Reporter reporter = listener == null ? null : new Reporter(listener, threads);
    Router router =
        new Router(transport, nodes, threads, reporter == null ? null : reporter::onLeaderChange);
    this.caller = new Caller(transport, router, threads, reporter);
    this.timeout = timeout;
    this.calls = new Calls(idempotent);
    this.dispatcher = new Dispatcher(transport, router, caller, calls, timeout);
    this.cluster = new ClusterReader(transport, router, caller, timeout);
    this.watches = new Watches(caller, timeout);
    this.async = new AsyncClient(this, calls, dispatcher);
    this.shutdown = new Shutdown(threads, transport, dispatcher);
  }

  /** A client with the default settings, see {@link #builder}. */
  public static QuorateClient connect(String... urls) {
    return builder(urls).build();
  }

  /**
   * Starts with any nodes of the cluster. A string may list several, separated by commas. Nothing
   * is sent before the first call.
   */
  public static ClientBuilder builder(String... urls) {
    return new ClientBuilder(urls);
  }

  /** The same calls, returning futures. */
  public AsyncClient async() {
    return async;
  }

  /** How long a call retries. */
  public Duration timeout() {
    return timeout;
  }

  public WriteResult put(String key, String value) {
    return write(Operation.put(key, value));
  }

  public WriteResult put(String key, byte[] value) {
    return write(Operation.put(key, value));
  }

  public WriteResult delete(String key) {
    return write(Operation.delete(key));
  }

  public WriteResult write(Operation operation) {
    return write(operation, Quorum.DEFAULT);
  }

  /** Returns once this many followers have the write. */
  public WriteResult write(Operation operation, Quorum quorum) {
    return dispatcher.run(calls.write(operation, quorum));
  }

  public WriteResult batch(List<Operation> operations) {
    return batch(operations, Quorum.DEFAULT);
  }

  /**
   * Applies all operations or none: up to 1,000, which write each key at most once. For the results
   * of gets and adds, use {@link #execute}.
   */
  public WriteResult batch(List<Operation> operations, Quorum quorum) {
    return dispatcher.run(calls.batch(operations, quorum));
  }

  public BatchResult execute(List<Operation> operations) {
    return execute(operations, Quorum.DEFAULT);
  }

  /** As {@link #batch}, with the values of gets and the sums of adds. The batch need not write. */
  public BatchResult execute(List<Operation> operations, Quorum quorum) {
    return dispatcher.run(calls.execute(operations, quorum));
  }

  /** As {@link #execute}, with the request and the response in the JSON of {@code /v1/batch}. */
  public String executeJson(String items, Quorum quorum) {
    return dispatcher.run(calls.executeJson(items, quorum));
  }

  public <T extends @Nullable Object> T transact(Function<Transaction, T> function) {
    return transact(function, Quorum.DEFAULT);
  }

  /**
   * Runs a function as a strictly serializable transaction of up to 1,000 keys, and returns its
   * result, which may be null. If the function throws, nothing is written.
   *
   * @param function called again whenever a key that it has read has changed, so it should have no
   *     other effects. Such an attempt may see keys from different moments; its result or exception
   *     is discarded
   * @throws ConditionFailedException if there were conflicts until the timeout, or a put's lease
   *     does not exist
   */
  public <T extends @Nullable Object> T transact(Function<Transaction, T> function, Quorum quorum) {
    return Transaction.run(this, function, quorum);
  }

  public long deletePrefix(String prefix) {
    return deletePrefix(prefix, Quorum.DEFAULT);
  }

  /**
   * Deletes the keys with this prefix, in atomic steps of up to 1,000, and returns their number.
   *
   * @throws UnknownOutcomeException also if only some steps have succeeded
   */
  public long deletePrefix(String prefix, Quorum quorum) {

    long deleted = 0;
    for (String after = ""; after != null; ) {
      try {
        JsonObject step = dispatcher.run(calls.deletePrefix(prefix, after, quorum));
        deleted += step.getLong("deleted", 0);
        after = step.getString("next");
      } catch (QuorateException failed) {
        throw deleted == 0
            ? failed
            : new UnknownOutcomeException(
                "stopped after " + deleted + " keys: " + failed.getMessage());
      }
    }
    return deleted;
  }

  public byte[] update(String key, Function<Optional<KeyValue>, byte[]> function) {
    return update(key, function, Quorum.DEFAULT);
  }

  /**
   * Replaces the value with a function of it, loses no concurrent update, and returns the new
   * value. The time to live is kept.
   *
   * @param function called again whenever another client was faster
   * @throws ConditionFailedException if others were faster until the timeout
   */
  public byte[] update(String key, Function<Optional<KeyValue>, byte[]> function, Quorum quorum) {
    Retries retries = new Retries(timeout);
    while (true) {
      Optional<KeyValue> current = get(key);
      byte[] next = function.apply(current);
      Operation put = Operation.put(key, next);
      try {
        write(
            current.isEmpty() ? put.ifAbsent() : put.keepTtl().ifMatch(current.get().revision()),
            quorum);
        return next;
      } catch (ConditionFailedException overtaken) {
        if (!retries.pause()) {
          throw overtaken;
        }
      }
    }
  }

  public long increment(String key, long amount) {
    return increment(key, amount, Quorum.DEFAULT);
  }

  /**
   * Adds to a decimal integer, and returns the sum. An absent key counts as 0.
   *
   * @throws NumberFormatException if the value is not a 64-bit integer
   * @throws ArithmeticException if the sum is not
   */
  public long increment(String key, long amount, Quorum quorum) {
    try {
      return dispatcher.run(calls.add(key, amount, quorum));
    } catch (RejectedException notAdded) {
      return incrementByUpdate(key, amount, quorum);
    }
  }

  /**
   * Also works with nodes of release 1.0, and with a number that {@code add} refuses, such as one
   * followed by a newline.
   */
  long incrementByUpdate(String key, long amount, Quorum quorum) {
    byte[] sum =
        update(
            key,
            current -> {
              long number = current.map(entry -> Long.parseLong(entry.text().strip())).orElse(0L);
              return Long.toString(Math.addExact(number, amount))
                  .getBytes(StandardCharsets.US_ASCII);
            },
            quorum);
    return Long.parseLong(new String(sum, StandardCharsets.US_ASCII));
  }

  /** The newest confirmed value. Linearizable. */
  public Optional<KeyValue> get(String key) {
    return dispatcher.run(calls.get(key));
  }

  /**
   * Reads up to 1,000 keys at one moment. The map has them in the given order, and omits absent
   * ones.
   */
  public Map<String, KeyValue> getAll(Collection<String> keys) {
    return keys.isEmpty() ? Map.of() : dispatcher.run(calls.getAll(keys));
  }

  /**
   * A follower's value, which is at least as new as every write of this client and every value that
   * it has got. Reads the leader if no follower has that within a second.
   */
  public Optional<KeyValue> getFromFollower(String key) {
    return dispatcher.run(calls.getFromFollower(key));
  }

  /**
   * The keys with this prefix and their values, in the order of their UTF-8 bytes. Pages are
   * fetched as they are needed, and show different moments.
   */
  public Iterable<KeyValue> list(String prefix) {
    return list(Listing.of(prefix));
  }

  /**
   * As {@link #list(String)}, for a range. For the prefixes of a delimiter, use {@link
   * #page(Listing)}.
   */
  public Iterable<KeyValue> list(Listing listing) {
    return () -> new PagingIterator(listing, this::page);
  }

  /** As {@link #list(String)}, with empty values. */
  public Iterable<KeyValue> listKeys(String prefix) {
    return list(Listing.of(prefix).keysOnly());
  }

  /**
   * One page of a confirmed listing.
   *
   * @param after only keys above this one; empty for the first page
   * @param limit 1 or more; a page has at most 1,000 keys
   */
  public Page page(String prefix, String after, int limit, boolean values) {
    return dispatcher.run(Listing.pageCall(calls, prefix, after, limit, values));
  }

  /** The first page of a confirmed listing, with at most 1,000 keys and prefixes. */
  public ListingPage page(Listing listing) {
    return dispatcher.run(listing.pageCall(calls));
  }

  /**
   * The number of keys and prefixes in a listing, in one request. As in pages, a key that is
   * created or deleted meanwhile may be counted or not.
   */
  public long count(Listing listing) {
    return dispatcher.run(listing.countCall(calls));
  }

  /**
   * How far a write has been replicated; empty if the leader did not make it, or has forgotten it.
   */
  public Optional<WriteStatus> lookUp(Revision write) {
    return dispatcher.run(calls.lookUp(write));
  }

  /** Watches the writes to keys with this prefix that are confirmed from now on. */
  public Watch watch(String prefix, Consumer<List<Event>> listener) {
    return watches.open(WatchFilter.prefix(prefix), null, listener, null);
  }

  /** Watches the writes after a revision, such as that of a {@link Page}. */
  public Watch watch(String prefix, Revision after, Consumer<List<Event>> listener) {
    return watches.open(WatchFilter.prefix(prefix), after, listener, null);
  }

  /** Watches exactly one key from now on. */
  public Watch watchKey(String key, Consumer<List<Event>> listener) {
    return watches.open(WatchFilter.key(key), null, listener, null);
  }

  /** Watches exactly one key after a revision. */
  public Watch watchKey(String key, Revision after, Consumer<List<Event>> listener) {
    return watches.open(WatchFilter.key(key), after, listener, null);
  }

  /** Loads the keys with this prefix, and keeps them current until the cache is closed. */
  public PrefixCache cache(String prefix) {
    return new PrefixCache(this, watches, prefix);
  }

  public Lease lease(String name, Duration ttl) {
    return lease(name, ttl, Quorum.DEFAULT);
  }

  /**
   * Creates a lease, and renews it until it is closed or lost.
   *
   * @param name the key that represents the lease
   * @param ttl how long its keys outlast a client that has failed; longer than a failover, such as
   *     10 s
   * @throws ConditionFailedException if that key exists
   */
  public Lease lease(String name, Duration ttl, Quorum quorum) {
    return lease(name, ttl, Duration.ZERO, quorum);
  }

  public Lease lease(String name, Duration ttl, Duration grace) {
    return lease(name, ttl, grace, Quorum.DEFAULT);
  }

  /**
   * Creates a lease that outlasts an outage of the cluster. The client tries to renew it until it
   * is closed or the cluster reports it gone; see {@link Lease#isAlive} and {@link Lease#ended}.
   *
   * @param grace how long the client has to renew the lease once writes are possible again, such as
   *     10 s; zero for a lease without a grace period
   * @throws ConditionFailedException if the key exists
   * @throws RejectedException for a grace period while a node is of release 1.1 or earlier
   */
  public Lease lease(String name, Duration ttl, Duration grace, Quorum quorum) {
    return locks.open(() -> Lease.open(calls, dispatcher, name, ttl, grace, quorum, timeout));
  }

  /**
   * Waits until it has taken a lock. Waiters get it in the order of their arrival.
   *
   * @param name the key that represents the lock
   * @param ttl how long the lock outlasts a holder that has failed; longer than a failover, such as
   *     10 s
   */
  public FencedLock lock(String name, Duration ttl) throws InterruptedException {
    return lock(name, "", ttl);
  }

  /** As {@link #lock(String, Duration)}, with a value that others see as the {@link #holder}. */
  public FencedLock lock(String name, String value, Duration ttl) throws InterruptedException {
    return tryLock(name, value, ttl, Locks.FOREVER, Quorum.DEFAULT).orElseThrow();
  }

  /**
   * As {@link #lock}; empty if others hold the lock for all of {@code wait}. A wait of zero or less
   * makes one attempt. The quorum applies to all writes of the lock, and must be above 0 if there
   * are followers.
   */
  public Optional<FencedLock> tryLock(String name, Duration ttl, Duration wait, Quorum quorum)
      throws InterruptedException {
    return tryLock(name, "", ttl, wait, quorum);
  }

  /** As {@link #tryLock(String, Duration, Duration, Quorum)}, with a value. */
  public Optional<FencedLock> tryLock(
      String name, String value, Duration ttl, Duration wait, Quorum quorum)
      throws InterruptedException {
    LockClaim claim = LockClaim.of(name, value, ttl, quorum);
    LockCalls requests = new LockCalls(claim, calls, caller, dispatcher, timeout);
    return locks.acquire(name, new LockWait(this, requests, wait));
  }

  /** The value of the lock's holder, or of the election's leader; empty if there is no holder. */
  public Optional<String> holder(String name) {
    return get(name).map(LockClaim::valueOf);
  }

  /**
   * Reports the current {@link #holder} before it returns, and then each change. Like a {@link
   * PrefixCache}, the watch skips to the current holder after a gap.
   */
  public Watch watchHolder(String name, Consumer<Optional<String>> listener) {
    HolderTracker tracker = new HolderTracker(this, name, listener);
    return watches.loadAndOpen(WatchFilter.key(name), tracker::load, tracker::apply);
  }

  public LeaderElection campaign(
      String name, String value, Duration ttl, LeaderElection.Task task) {
    return campaign(name, value, ttl, Quorum.DEFAULT, task);
  }

  /** Joins an election, and returns at once. The task runs whenever this candidate has the lock. */
  public LeaderElection campaign(
      String name, String value, Duration ttl, Quorum quorum, LeaderElection.Task task) {
    return locks.start(new LeaderElection(this, caller.threads(), name, value, ttl, quorum, task));
  }

  /**
   * Downloads a snapshot of all data. A download that breaks off is not repeated.
   *
   * @return false if the node knew of no leader with a read lease, so that others may have newer
   *     writes
   * @throws IOException if the download breaks off, or {@code out} fails
   */
  public boolean snapshot(OutputStream out) throws IOException {
    return cluster.snapshot(out);
  }

  /** The nodes of the cluster. Does not wait for a leader. */
  public ClusterStatus status() {
    return cluster.status(false);
  }

  /**
   * As {@link #status}, but also lists the problems that only a follower knows of, such as its
   * expiring certificate. Omits those of followers that do not respond within a second.
   */
  public ClusterStatus inspect() {
    return cluster.status(true);
  }

  /**
   * Releases this client's locks and leases, and ends its watches, caches, connections and threads.
   * Any thread may call this, also a callback or a shutdown hook. Later calls fail with an {@link
   * UnavailableException}.
   *
   * <p>Calls that are running make no further attempt. Requests in flight and running callbacks get
   * two seconds. Then the requests fail, and the callbacks are interrupted. A thread of the client
   * does not wait for that.
   */
  @Override
  public void close() {
    locks.close();
    watches.close();
    dispatcher.close();
    shutdown.runOrStart();
  }
}
