package io.quorate.client;

import io.quorate.client.call.Access;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Calls;
import io.quorate.client.call.ClusterReader;
import io.quorate.client.call.Dispatcher;
import io.quorate.client.call.PagingIterator;
import io.quorate.client.call.Reporter;
import io.quorate.client.call.Shutdown;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Transport;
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
 *
 * <p>Besides the exceptions that it lists, each call can throw a {@link RejectedException} if a
 * node refuses the request, such as for a missing role, and an {@link UnavailableException} if no
 * node serves it in time.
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
  private final Conflicts conflicts;

  /** What {@link #close} has to close. */
  private final Locks locks;

  private final Shutdown shutdown;

  QuorateClient(
      List<NodeUrl> nodes,
      Credentials credentials,
      Duration timeout,
      boolean idempotent,
      @Nullable ClientListener listener,
      ClientThreads threads) {
    Transport transport = new Transport(credentials, null, threads);
    Reporter reporter = listener == null ? null : new Reporter(listener, threads);
    Router router =
        new Router(transport, nodes, threads, reporter == null ? null : reporter::onLeaderChange);
    this.caller = new Caller(transport, router, threads, reporter);
    this.timeout = timeout;
    this.calls = new Calls(idempotent, router::onEpoch);
    this.dispatcher = new Dispatcher(transport, router, caller, calls, timeout);
    this.cluster = new ClusterReader(transport, router, caller, timeout);
    this.watches = new Watches(caller, timeout);
    this.locks = new Locks(threads, timeout);
    this.conflicts = new Conflicts(timeout);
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
   *
   * @throws IllegalArgumentException if a URL is malformed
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

  /** As {@link #put(String, byte[])}, with the text as UTF-8. */
  public WriteResult put(String key, String value) {
    return write(Operation.put(key, value));
  }

  /**
   * Stores a value that does not expire, and returns once the cluster's write quorum has it. For a
   * condition, a time to live or another quorum, use {@link #write(Operation, Quorum)}.
   *
   * @throws NotAppliedException if nothing was written
   * @throws UnknownOutcomeException if the write may have been applied
   */
  public WriteResult put(String key, byte[] value) {
    return write(Operation.put(key, value));
  }

  /**
   * Deletes a key, and succeeds also if it is absent. For a condition, use {@link #write(Operation,
   * Quorum)}.
   *
   * @throws NotAppliedException if nothing was deleted
   * @throws UnknownOutcomeException if the key may have been deleted
   */
  public WriteResult delete(String key) {
    return write(Operation.delete(key));
  }

  /** As {@link #write(Operation, Quorum)}, with the cluster's write quorum. */
  public WriteResult write(Operation operation) {
    return write(operation, Quorum.DEFAULT);
  }

  /**
   * Writes one key with the options of the operation, and returns once the quorum has the write. To
   * write several keys atomically, use {@link #batch(List, Quorum)}.
   *
   * @throws IllegalArgumentException for a get or a check
   * @throws ConditionFailedException if the condition does not hold, or the lease does not exist
   * @throws UnknownOutcomeException if the write may have been applied
   */
  public WriteResult write(Operation operation, Quorum quorum) {
    return dispatcher.run(calls.write(operation, quorum));
  }

  /** As {@link #batch(List, Quorum)}, with the cluster's write quorum. */
  public WriteResult batch(List<Operation> operations) {
    return batch(operations, Quorum.DEFAULT);
  }

  /**
   * Applies all operations or none, in one request. Choose this if you know the writes and their
   * conditions in advance. For the results of gets and adds, use {@link #execute(List, Quorum)}. To
   * compute writes from current values, use {@link #transact(Function, Quorum)}.
   *
   * @param operations up to 1,000, which write each key at most once
   * @throws IllegalArgumentException if there is a renewal, or only gets and checks
   * @throws ConditionFailedException if a condition does not hold; its index names the operation
   * @throws UnknownOutcomeException if the whole batch may have been applied
   */
  public WriteResult batch(List<Operation> operations, Quorum quorum) {
    return dispatcher.run(calls.batch(operations, quorum));
  }

  /** As {@link #writeGroups(List, Quorum)}, with the cluster's write quorum. */
  public List<WriteResult> writeGroups(List<List<Operation>> groups) {
    return writeGroups(groups, Quorum.DEFAULT);
  }

  /**
   * Applies any number of groups in order, each atomically, and returns the result of each. Choose
   * this to load or synchronize a data set: the client packs the groups into requests that fit the
   * limits. A group that is refused does not stop the others. Any other failure ends the call.
   *
   * @param groups each as a {@link #batch(List, Quorum) batch} without gets
   * @throws IllegalArgumentException if a group has a get, a renewal or a key with half of a
   *     surrogate pair, or writes nothing. No group is then sent
   * @throws GroupsFailedException in place of any {@link QuorateException}, with the outcome of
   *     each group
   */
  public List<WriteResult> writeGroups(List<List<Operation>> groups, Quorum quorum) {
    return new GroupWriter(this, groups, quorum).run();
  }

  /** As {@link #execute(List, Quorum)}, with the cluster's write quorum. */
  public BatchResult execute(List<Operation> operations) {
    return execute(operations, Quorum.DEFAULT);
  }

  /**
   * As {@link #batch(List, Quorum)}, but returns the values of gets and the sums of adds, and need
   * not write. Choose this to read and write in one request, if no write depends on what is read. A
   * retry can {@linkplain BatchResult#readsLost lose the reads} of a batch that writes.
   *
   * @throws IllegalArgumentException if there is a renewal
   * @throws ConditionFailedException if a condition does not hold; its index names the operation
   * @throws UnknownOutcomeException if the batch writes, and may have been applied
   */
  public BatchResult execute(List<Operation> operations, Quorum quorum) {
    return dispatcher.run(calls.execute(operations, quorum));
  }

  /** As {@link #execute}, with the request and the response in the JSON of {@code /v1/batch}. */
  public String executeJson(String items, Quorum quorum) {
    return dispatcher.run(calls.executeJson(items, quorum));
  }

  /** As {@link #transact(Function, Quorum)}, with the cluster's write quorum. */
  public <T extends @Nullable Object> T transact(Function<Transaction, T> function) {
    return transact(function, Quorum.DEFAULT);
  }

  /**
   * Runs a function as a strictly serializable transaction of up to 1,000 keys, and returns its
   * result, which may be null. If the function throws, nothing is written.
   *
   * <p>Choose this if writes depend on the values of several keys. Each read takes a request, and
   * so does the commit. If you know the writes in advance, {@link #batch(List, Quorum)} takes only
   * one.
   *
   * @param function called again whenever a key that it has read has changed, so it should have no
   *     other effects. Such an attempt may see keys from different moments; its result or exception
   *     is discarded
   * @throws ConditionFailedException if there were conflicts until the timeout, or a put's lease
   *     does not exist
   * @throws UnknownOutcomeException if the commit may have been applied
   */
  public <T extends @Nullable Object> T transact(Function<Transaction, T> function, Quorum quorum) {
    return conflicts.run(Transaction.attempts(this, function, quorum));
  }

  /** As {@link #deletePrefix(String, Quorum)}, with the cluster's write quorum. */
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
                "stopped after " + deleted + " keys: " + failed.getMessage(),
                failed.code().orElse(null));
      }
    }
    return deleted;
  }

  /** As {@link #update(String, Function, Quorum)}, with the cluster's write quorum. */
  public byte[] update(String key, Function<Optional<KeyValue>, byte[]> function) {
    return update(key, function, Quorum.DEFAULT);
  }

  /**
   * Replaces the value with a function of it, loses no concurrent update, and returns the new
   * value. The time to live is kept. Calls of this client that conflict take turns. For several
   * keys, use {@link #transact(Function, Quorum)}.
   *
   * @param function called again whenever another client was faster
   * @throws ConditionFailedException if others were faster until the timeout
   * @throws UnknownOutcomeException if the write may have been applied
   */
  public byte[] update(String key, Function<Optional<KeyValue>, byte[]> function, Quorum quorum) {
    return conflicts.run(key, () -> tryUpdate(key, function, quorum));
  }

  private byte[] tryUpdate(String key, Function<Optional<KeyValue>, byte[]> function, Quorum quorum)
      throws ConflictException {
    Optional<KeyValue> current = get(key);
    byte[] next = function.apply(current);
    Operation put = Operation.put(key, next);
    try {
      write(
          current.isEmpty() ? put.ifAbsent() : put.keepTtl().ifMatch(current.get().revision()),
          quorum);
      return next;
    } catch (ConditionFailedException overtaken) {
      throw new ConflictException(key, overtaken);
    }
  }

  /** As {@link #increment(String, long, Quorum)}, with the cluster's write quorum. */
  public long increment(String key, long amount) {
    return increment(key, amount, Quorum.DEFAULT);
  }

  /**
   * Adds to a decimal integer, and returns the sum. An absent key counts as 0. The leader adds, so
   * concurrent calls do not conflict as those of {@link #update} do.
   *
   * @throws NumberFormatException if the value is not a 64-bit integer
   * @throws ArithmeticException if the sum is not
   * @throws UnknownOutcomeException if the addition may have been applied
   */
  public long increment(String key, long amount, Quorum quorum) {
    try {
      return dispatcher.run(calls.add(key, amount, quorum));
    } catch (RejectedException notAdded) {
      return incrementByUpdate(key, amount, quorum);
    }
  }

  /** Also works with a number that {@code add} refuses, such as one followed by a newline. */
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

  /**
   * The newest confirmed value; empty if the key is absent. Linearizable. If the latest writes of
   * other clients do not matter, {@link #getFromFollower} relieves the leader. A {@link #cache}
   * needs no request, but can also lag behind this client's writes.
   */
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
   * A follower's value, which is at least as new as every write of this client and every result of
   * its gets, also an absent key. Reads the leader if no follower has that within a second.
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
    return new Watch(watches.open(WatchFilter.prefix(prefix), null, listener));
  }

  /**
   * Watches the writes after a revision, such as that of a {@link Page}. Choose this to continue a
   * listing or an earlier watch without a gap.
   *
   * @throws HistoryGoneException if the nodes no longer have all writes after the revision
   */
  public Watch watch(String prefix, Revision after, Consumer<List<Event>> listener) {
    return new Watch(watches.open(WatchFilter.prefix(prefix), after, listener));
  }

  /** Watches exactly one key from now on. */
  public Watch watchKey(String key, Consumer<List<Event>> listener) {
    return new Watch(watches.open(WatchFilter.key(key), null, listener));
  }

  /** As {@link #watch(String, Revision, Consumer)}, for exactly one key. */
  public Watch watchKey(String key, Revision after, Consumer<List<Event>> listener) {
    return new Watch(watches.open(WatchFilter.key(key), after, listener));
  }

  /**
   * Loads the keys with this prefix, and keeps them current until the cache is closed. To act on
   * changes, use {@link PrefixCache#addListener}: a separate watch may be ahead of the cache.
   *
   * <p>With more than one page of keys, this waits until the watch has passed the writes that were
   * made meanwhile.
   *
   * @throws UnavailableException also if that watch does not advance for the timeout and four
   *     seconds, as behind an unconfirmed write
   */
  public PrefixCache cache(String prefix) {
    return new PrefixCache(this, watches, prefix);
  }

  /** As {@link #lease(String, Duration, Quorum)}, with the cluster's write quorum. */
  public Lease lease(String name, Duration ttl) {
    return lease(name, ttl, Quorum.DEFAULT);
  }

  /**
   * Creates a lease, and renews it until it is closed or lost.
   *
   * @param name the key that represents the lease
   * @param ttl how long its keys outlast a client that has failed; longer than a failover, such as
   *     10 s
   * @throws IllegalArgumentException unless the time to live is from a second to a year
   * @throws ConditionFailedException if that key exists
   */
  public Lease lease(String name, Duration ttl, Quorum quorum) {
    return lease(name, ttl, Duration.ZERO, quorum);
  }

  /** As {@link #lease(String, Duration, Duration, Quorum)}, with the cluster's write quorum. */
  public Lease lease(String name, Duration ttl, Duration grace) {
    return lease(name, ttl, grace, Quorum.DEFAULT);
  }

  /**
   * Creates a lease that outlasts an outage of the cluster. The client tries to renew it until it
   * is closed or the cluster reports it gone; see {@link Lease#isAlive} and {@link Lease#ended}.
   *
   * @param grace how long the client has to renew the lease once writes are possible again, such as
   *     10 s; zero for a lease without a grace period
   * @throws IllegalArgumentException unless the time to live and any grace period are from a second
   *     to a year
   * @throws ConditionFailedException if the key exists
   */
  public Lease lease(String name, Duration ttl, Duration grace, Quorum quorum) {
    return locks.open(
        () -> Lease.open(calls, caller, dispatcher, name, ttl, grace, quorum, timeout));
  }

  /** As {@link #register(String, Duration, Duration, Map)}, without a grace period. */
  public Registration register(String name, Duration ttl, Map<String, String> values) {
    return register(name, ttl, Duration.ZERO, values);
  }

  /**
   * As {@link #register(String, Duration, Duration, Map, Quorum)}, with the cluster's write quorum.
   */
  public Registration register(
      String name, Duration ttl, Duration grace, Map<String, String> values) {
    return register(name, ttl, grace, values, Quorum.DEFAULT);
  }

  /**
   * Creates a {@linkplain #lease(String, Duration, Duration, Quorum) lease}, attaches the values in
   * one batch, and does both again whenever the lease is lost. If the name is in use, as after a
   * crash of this service, the call waits for that lease to expire.
   *
   * @param values by key
   * @throws ConditionFailedException if that lease is being renewed, or outlasts the time to live,
   *     the grace period and the timeout
   */
  public Registration register(
      String name, Duration ttl, Duration grace, Map<String, String> values, Quorum quorum) {
    List<Operation> puts =
        values.entrySet().stream()
            .map(each -> Operation.put(each.getKey(), each.getValue()))
            .toList();
    return Registration.open(
        locks,
        caller.threads(),
        name,
        ttl.plus(grace).plus(timeout),
        () -> lease(name, ttl, grace, quorum).attachOrClose(puts),
        () -> get(name));
  }

  /**
   * Waits until it has taken a lock. Waiters get it in the order of their arrival. To limit the
   * wait, use {@link #tryLock}. {@linkplain FencedLock#close Closing} the lock reports a loss.
   *
   * @param name the key that represents the lock
   * @param ttl how long the lock outlasts a holder that has failed; longer than a failover, such as
   *     10 s
   * @throws IllegalArgumentException unless the time to live is from a second to a year
   * @throws InterruptedException if the thread is interrupted while it waits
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

  /**
   * Takes a {@link #lock}, runs the task on the calling thread, releases the lock, and returns the
   * task's result. Choose this if another thread may {@link #close} the client, such as a shutdown
   * hook: the lock is then kept until the task has ended.
   *
   * @throws LockLostException if the lock was lost before the task returned. The task's effects
   *     remain
   */
  public <T extends @Nullable Object, E extends Exception> T withLock(
      String name, Duration ttl, FencedLock.Task<T, E> task) throws E, InterruptedException {
    return locks.run(lock(name, ttl), task);
  }

  /** The value of the lock's holder, or of the election's leader; empty if there is no holder. */
  public Optional<String> holder(String name) {
    return get(name).map(LockClaim::valueOf);
  }

  /**
   * Reports the current {@link #holder} before it returns, and then each change. Like a {@link
   * PrefixCache}, the watch skips to the current holder after a gap. It may also skip a holder that
   * comes and goes during this call.
   */
  public Watch watchHolder(String name, Consumer<Optional<String>> listener) {
    return HolderTracker.watch(this, watches, name, listener);
  }

  /**
   * As {@link #campaign(String, String, Duration, Quorum, LeaderElection.Task)}, with the cluster's
   * write quorum.
   */
  public LeaderElection campaign(
      String name, String value, Duration ttl, LeaderElection.Task task) {
    return campaign(name, value, ttl, Quorum.DEFAULT, task);
  }

  /**
   * Joins an election, and returns at once. The task runs whenever this candidate has the lock.
   * Choose this over {@link #lock} for work that one instance should always be doing. {@link
   * LeaderElection#done} reports a refusal by the cluster.
   *
   * @throws IllegalArgumentException unless the time to live is from a second to a year
   */
  public LeaderElection campaign(
      String name, String value, Duration ttl, Quorum quorum, LeaderElection.Task task) {
    return locks.start(new LeaderElection(this, caller, name, value, ttl, quorum, task));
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
   * <p>First, the tasks of {@link #withLock} and {@link #campaign} are interrupted. They keep their
   * locks until they end or the timeout has passed, and can use the client once they have cleared
   * the interrupt. Within such a task, this method interrupts it too, and returns at once. The rest
   * follows when the task ends, or calls {@link System#exit}.
   *
   * <p>Calls that are running make no further attempt. Requests in flight and running callbacks get
   * two seconds. Then the requests fail, and the callbacks are interrupted. A thread of the client
   * does not wait for that.
   */
  @Override
  public void close() {
    if (locks.stopIfInTask()) {
      ExitHook hook = ExitHook.add(locks::close);
      caller.threads().start("close", () -> closeAndRemove(hook));
      return;
    }
    locks.close();
    watches.close();
    dispatcher.close();
    shutdown.runOrStart();
  }

  private void closeAndRemove(ExitHook hook) {
    try {
      close();
    } finally {
      hook.remove();
    }
  }
}
