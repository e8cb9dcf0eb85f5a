package io.quorate.loadgen.grader.external;

import io.quorate.charts.Timeline;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.KeyLog;
import io.quorate.loadgen.grader.verdict.Probe;
import io.quorate.loadgen.grader.verdict.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends puts and deletes to the leader, records them, and checks reads against them. */
final class History {
  /**
   * A put or a delete that is under way.
   *
   * @param value null for a delete
   */
  record Write(
      String key, @Nullable String value, long sentNanos, CompletableFuture<Response> response) {}

  /** A write that has ended. */
  record Result(Write write, Response response, boolean confirmed, long endNanos) {
    String key() {
      return write.key();
    }

    boolean isDelete() {
      return write.value() == null;
    }

    String describe() {
      return TargetException.printable(response.describe());
    }
  }

  private static final Duration MAX_READ = Duration.ofSeconds(2);

  final KeyLog log = new KeyLog();
  private final RunningStore store;
  private final StoreClient client;
  private final Evidence evidence;

  /** The number of the last value. The trial's is 0. */
  private int values;

  /** A confirmed key that is never written again. A leader that lacks it has lost all its data. */
  private @Nullable String witness;

  /** Whether a read has broken the rules. More examples would only take time. */
  private boolean violated;

  private boolean emptied;

  History(RunningStore store, Evidence evidence) {
    this.store = store;
    this.evidence = evidence;
    client = store.client;
  }

  /** Puts a value that this history has not used yet. */
  Write put(String key) {
    return put(key, TextValues.label(++values));
  }

  Write put(String key, String value) {
    return new Write(key, value, System.nanoTime(), limited(client.write(key, value)));
  }

  /** Needs the target file's line {@code delete}. */
  Write delete(String key) {
    RequestTemplate request = Objects.requireNonNull(store.file.delete);
    return new Write(
        key,
        null,
        System.nanoTime(),
        limited(client.send(store.file.leader, request, Map.of("key", key))));
  }

  private CompletableFuture<Response> limited(CompletableFuture<Response> response) {
    return StoreClient.within(response, store.file.patience());
  }

  List<Result> await(List<Write> writes) throws TargetException {
    List<Result> results = new ArrayList<>();
    for (Write write : writes) {
      Response response = client.await(write.response());
      client.pause(Duration.ZERO);
      // The text of write.success describes only the response to a put.
      boolean confirmed =
          write.value() == null
              ? Acknowledgements.isSuccess(response, null)
              : client.isConfirmed(response);
      long endNanos = response.arrived() ? response.arrivedNanos() : System.nanoTime();
      results.add(new Result(write, response, confirmed, endNanos));
    }
    return results;
  }

  /** Waits for the writes, and records them as their responses say. */
  List<Result> complete(List<Write> writes) throws TargetException {
    List<Result> results = await(writes);
    results.forEach(result -> record(result, result.confirmed()));
    return results;
  }

  void record(Result result, boolean confirmed) {
    KeyLog.Outcome otherwise =
        result.response().arrived() ? KeyLog.Outcome.REFUSED : KeyLog.Outcome.UNKNOWN;
    log.add(
        result.key(),
        result.write().value(),
        result.write().sentNanos(),
        result.endNanos(),
        confirmed ? KeyLog.Outcome.CONFIRMED : otherwise);
    if (confirmed && result.isDelete()) {
      evidence.deletes().addConfirmed();
    }
  }

  /** Puts new keys at the same moment, and returns those that were confirmed. */
  List<String> create(int count) throws TargetException {
    List<Write> writes = new ArrayList<>();
    for (int each = 0; each < count; each++) {
      writes.add(put(client.newKey()));
    }
    return complete(writes).stream().filter(Result::confirmed).map(Result::key).toList();
  }

  void setWitness(String key) {
    witness = key;
  }

  Snapshot read(List<StoreNode> nodes, List<String> keys) throws TargetException {
    return store.settler.read(nodes, keys, log);
  }

  /**
   * Reads a key to which no write is under way, and reports a confirmed write that is gone.
   *
   * @param first the nodes to read
   * @param running the nodes to read if one of the first is wrong, as evidence
   */
  void check(String key, List<StoreNode> first, List<StoreNode> running) throws TargetException {
    if (violated || emptied || !isWrong(key, read(first, List.of(key)))) {
      return;
    }
    // A store may apply a write, or restore a value, a moment after its response.
    client.pause(store.file.longestDelay().plus(StoreClient.POLL));
    Snapshot state = read(running, List.of(key));
    if (!isWrong(key, state)) {
      return;
    }
    violated = true;
    evidence.addLoss(store.quorum(), key, state, log);
  }

  /** Reports a leader that has lost its data by itself, before a command can take the blame. */
  void beforeCommand() throws TargetException {
    // Reads may wait for a lock that a write holds until the follower is back.
    if (witness != null && store.leader().responds(MAX_READ)) {
      check(witness, List.of(store.leader()), List.of(store.leader()));
    }
  }

  /** A command of the target file may restart the leader, and a request may clear it. */
  void afterCommand() throws TargetException {
    if (witness != null && !violated && !emptied) {
      store.leader().awaitResponse(Deadline.after(store.file.settle));
      emptied = !store.leader().has(witness).orElse(true);
    }
  }

  /** The followers that respond without a confirmed write, if they leave it short of its quorum. */
  List<StoreNode> shortfall(Result result) throws TargetException {
    List<StoreNode> lacking = lacking(result.key(), result.write().value(), store.followers());
    return isShort(lacking) ? lacking : List.of();
  }

  /** Whether fewer than w followers have a write that these lack. */
  boolean isShort(List<StoreNode> lacking) {
    return Probe.leavesShort(lacking, store.file.topology().followers(), store.quorum());
  }

  /** Those of the nodes that respond with another value. Null stands for a missing key. */
  List<StoreNode> lacking(String key, @Nullable String value, List<StoreNode> nodes)
      throws TargetException {
    Snapshot state = read(nodes, List.of(key));
    return nodes.stream()
        .filter(node -> state.nodes().containsKey(node.name()))
        .filter(node -> !Objects.equals(state.value(node.name(), key), value))
        .toList();
  }

  private boolean isWrong(String key, Snapshot state) {
    return !state.lost(log).isEmpty() || !state.erased(key, log).isEmpty();
  }

  /** Whether a command has emptied the leader, so that reads prove nothing. */
  boolean wasEmptied() {
    return emptied;
  }

  /** What the running nodes hold of a key, with those marked that prove the fault. */
  Timeline timeline(String key, List<StoreNode> running, List<String> wrong)
      throws TargetException {
    Snapshot state = read(running, List.of(key));
    return log.timeline(key, store.quorum(), state.nodes().keySet(), wrong::contains);
  }
}
