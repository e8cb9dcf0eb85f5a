package io.quorate.loadgen.grader.external;

import io.quorate.charts.Audit;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.Evidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client's put, overwrite and delete to each follower. What the nodes hold afterwards
 * decides, because stores word a refusal in many ways.
 */
final class FollowerWriteExperiment {
  private static final String OLD = TextValues.label(1);
  private static final String NEW = TextValues.label(2);

  /**
   * One request to a follower.
   *
   * @param operation its name in the report
   * @param value null for a delete
   */
  private record Attempt(StoreNode follower, String operation, String key, @Nullable String value) {
    /** Whether the node shows the result of the request; empty if the node cannot be read. */
    Optional<Boolean> isAppliedOn(StoreNode node) {
      return node.read(List.of(key)).map(values -> Objects.equals(values.get(key), value));
    }
  }

  private final RunningStore store;
  private final StoreClient client;
  private final Evidence evidence;
  private final List<Attempt> attempts = new ArrayList<>();
  private final List<String> responses = new ArrayList<>();
  private final List<String> notChecked = new ArrayList<>();
  private boolean anyResponse;

  FollowerWriteExperiment(RunningStore store, Evidence evidence) {
    this.store = store;
    this.evidence = evidence;
    client = store.client;
  }

  Audit.Verdict run() throws TargetException {
    List<StoreNode> running =
        store.followers().stream().filter(node -> node.responds(store.file.settle)).toList();
    if (!running.isEmpty()) {
      plan(running);
    }
    for (StoreNode follower : running) {
      send(attempts.stream().filter(attempt -> attempt.follower().equals(follower)).toList());
    }
    // A follower may delay its own copy, or forward the write only after it has stored it.
    client.pause(store.file.longestDelay());
    List<StoreNode> silent = store.silent(running);
    if (!silent.isEmpty()) {
      evidence
          .stability()
          .crashed(
              "The store crashed or hangs after a client's write to a follower: no response from "
                  + StoreNode.names(silent)
                  + ".");
    }
    return judge();
  }

  private void plan(List<StoreNode> followers) throws TargetException {
    followers.forEach(follower -> attempts.add(new Attempt(follower, "put", client.newKey(), NEW)));
    planOnExistingKey(followers, "overwrite", NEW);
    if (store.file.delete != null) {
      planOnExistingKey(followers, "delete", null);
    }
  }

  /** Puts a key through the leader, and plans the operation for each follower that gets the key. */
  private void planOnExistingKey(
      List<StoreNode> followers, String operation, @Nullable String value) throws TargetException {
    String key = client.newKey();
    client.await(client.write(key, OLD), store.file.patience());
    Deadline delivered = Deadline.after(store.file.longestDelay().plus(StoreClient.POLL));
    List<StoreNode> having = holders(followers, key);
    while (having.size() < followers.size() && !delivered.hasPassed()) {
      client.pause(StoreClient.POLL);
      having = holders(followers, key);
    }
    if (having.isEmpty() || !store.leader().has(key).orElse(false)) {
      notChecked.add("A client's " + operation + " at a follower: no follower got a key for it.");
      return;
    }
    having.forEach(follower -> attempts.add(new Attempt(follower, operation, key, value)));
  }

  private static List<StoreNode> holders(List<StoreNode> nodes, String key) {
    return nodes.stream().filter(node -> node.has(key).orElse(false)).toList();
  }

  private void send(List<Attempt> ofOneFollower) {
    List<CompletableFuture<Response>> sent = ofOneFollower.stream().map(this::send).toList();
    for (int at = 0; at < sent.size(); at++) {
      Attempt attempt = ofOneFollower.get(at);
      Response response = client.await(sent.get(at));
      anyResponse |= response.arrived();
      responses.add(
          attempt.follower().name()
              + ", "
              + attempt.operation()
              + ": "
              + TargetException.printable(response.describe()));
    }
  }

  private CompletableFuture<Response> send(Attempt attempt) {
    String value = attempt.value();
    RequestTemplate request =
        value == null ? Objects.requireNonNull(store.file.delete) : store.file.write;
    Map<String, String> values =
        value == null ? Map.of("key", attempt.key()) : Map.of("key", attempt.key(), "value", value);
    return StoreClient.within(
        client.send(attempt.follower().url(), request, values), store.file.settle);
  }

  /** The requests that a follower has applied, and the leader has not within the settle time. */
  private List<Attempt> appliedOnlyByFollower() throws TargetException {
    Deadline deadline = Deadline.after(store.file.settle);
    while (true) {
      boolean last = deadline.hasPassed();
      List<Attempt> applied =
          attempts.stream()
              .filter(attempt -> attempt.isAppliedOn(attempt.follower()).orElse(false))
              .filter(attempt -> !attempt.isAppliedOn(store.leader()).orElse(true))
              .toList();
      client.pause(Duration.ZERO);
      if (applied.isEmpty() || last) {
        return applied;
      }
      client.pause(StoreClient.POLL);
    }
  }

  private Audit.Verdict judge() throws TargetException {
    List<Attempt> applied = appliedOnlyByFollower();
    if (!applied.isEmpty()) {
      return new Audit.Verdict(
          Audit.Outcome.FAIL,
          "accepts_writes",
          "A client's write ("
              + operations(applied)
              + ") was applied by "
              + StoreNode.names(applied.stream().map(Attempt::follower).distinct().toList())
              + ", and never reached the leader.",
          responses);
    }
    if (!anyResponse) {
      return new Audit.Verdict(
          Audit.Outcome.INCONCLUSIVE,
          "followers_unreachable",
          attempts.isEmpty() ? "No follower could be read." : "No follower responded to a write.",
          responses);
    }
    List<Optional<Boolean>> onLeader =
        attempts.stream().map(attempt -> attempt.isAppliedOn(store.leader())).toList();
    if (onLeader.contains(Optional.empty())) {
      return new Audit.Verdict(
          Audit.Outcome.INCONCLUSIVE,
          "incomplete",
          "The leader cannot be read any more. Look in its log for a crash, perhaps at a missed quorum.",
          responses);
    }
    return onLeader.contains(Optional.of(true))
        ? new Audit.Verdict(
            Audit.Outcome.PASS,
            "forwards_writes",
            "They forward a client's write to the leader, which is correct too.",
            responses)
        : new Audit.Verdict(
            Audit.Outcome.PASS,
            "refuses_writes",
            "No follower stored a client's write (" + operations(attempts) + ").",
            responses);
  }

  private static String operations(List<Attempt> attempts) {
    return attempts.stream().map(Attempt::operation).distinct().collect(Collectors.joining(", "));
  }

  /** The operations that could not be tried, each with its reason. */
  List<String> notChecked() {
    return List.copyOf(notChecked);
  }
}
