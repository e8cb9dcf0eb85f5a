package io.quorate.loadgen.grader.external;

import io.quorate.charts.Audit;
import io.quorate.loadgen.engine.client.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a client's write to each follower. What the nodes hold afterwards decides, because stores
 * word a refusal in many ways.
 */
final class FollowerWriteExperiment {
  private static final String VALUE = TextValues.label(1);

  private FollowerWriteExperiment() {}

  static Audit.Verdict run(RunningStore store) throws TargetException {
    StoreClient client = store.client;
    StoreNode leader = store.nodes().get(0);
    List<StoreNode> followers = store.followers();
    List<String> keys = new ArrayList<>();
    List<String> evidence = new ArrayList<>();
    int responses = 0;
    for (StoreNode follower : followers) {
      String key = client.newKey();
      CompletableFuture<Response> sent =
          client.send(follower.url(), store.file.write, Map.of("key", key, "value", VALUE));
      Response response = client.await(sent, store.file.settle);
      keys.add(key);
      responses += response.arrived() ? 1 : 0;
      evidence.add(follower.name() + ": " + TargetException.printable(response.describe()));
    }
    // A follower may delay its own copy, or forward the write only after it has stored it.
    client.pause(store.file.longestDelay());
    Deadline deadline = Deadline.after(store.file.settle);
    while (true) {
      boolean last = deadline.hasPassed();
      List<StoreNode> holding = new ArrayList<>();
      for (int at = 0; at < followers.size(); at++) {
        if (followers.get(at).has(keys.get(at)).orElse(false)
            && !leader.has(keys.get(at)).orElse(true)) {
          holding.add(followers.get(at));
        }
      }
      client.pause(Duration.ZERO);
      if (holding.isEmpty()) {
        break;
      }
      if (last) {
        return new Audit.Verdict(
            Audit.Outcome.FAIL,
            "accepts_writes",
            "A client's write was stored by "
                + StoreNode.names(holding)
                + ", and never reached the leader.",
            evidence);
      }
      client.pause(StoreClient.POLL);
    }
    if (responses == 0) {
      return new Audit.Verdict(
          Audit.Outcome.INCONCLUSIVE,
          "followers_unreachable",
          followers.isEmpty() ? "No follower could be read." : "No follower responded to a write.",
          evidence);
    }
    Optional<Map<String, String>> forwarded = leader.read(keys);
    if (forwarded.isEmpty()) {
      return new Audit.Verdict(
          Audit.Outcome.INCONCLUSIVE,
          "incomplete",
          "The leader cannot be read any more. Look in its log for a crash, perhaps at a missed quorum.",
          evidence);
    }
    return forwarded.get().isEmpty()
        ? new Audit.Verdict(
            Audit.Outcome.PASS, "refuses_writes", "No follower stored a client's write.", evidence)
        : new Audit.Verdict(
            Audit.Outcome.PASS,
            "forwards_writes",
            "They forward a client's write to the leader, which is correct too.",
            evidence);
  }
}
