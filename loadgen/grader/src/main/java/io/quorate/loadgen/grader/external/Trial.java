package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.Snapshot;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One write and its reads, which show that the store is up and that the target file describes it.
 */
final class Trial {
  static final String NO_LEADER =
      "the leader does not respond; start the store, or correct its URL";
  static final String VALUE = TextValues.label(0);

  /** Of a store that is not starting. A write may miss its quorum by chance. */
  private static final int WRITE_ATTEMPTS = 3;

  private final TargetFile file;
  private final StoreClient client;
  private final QuorumSwitch quorum;
  private final Deadline started;
  private final String key;
  private final String missingKey;
  private final Response confirmation;
  private final List<StoreNode> nodes = new ArrayList<>();

  /** The followers of a graded store that are up, whether or not they can be read. */
  private final List<NodeUrl> responding;

  /** The nodes that have shown the trial's value. */
  private final List<StoreNode> witnesses = new ArrayList<>();

  /**
   * Runs the trial.
   *
   * @param earlier the trial before a restart, whose nodes must all return; null for the first
   */
  Trial(TargetFile file, StoreClient client, QuorumSwitch quorum, @Nullable Trial earlier)
      throws TargetException {
    this.file = file;
    this.client = client;
    this.quorum = quorum;
    started = Deadline.after(file.restarts() ? file.startup : Duration.ZERO);
    key = client.newKey();
    missingKey = client.newKey();
    Map<NodeUrl, Integer> leader = awaitNodes(List.of(file.leader), file.leaderRead, started);
    if (leader.isEmpty()) {
      throw failure(NO_LEADER, file.leader, file.leaderRead, file.leaderLine);
    }
    responding = awaitOwnedFollowers(earlier);
    Map<NodeUrl, Integer> followers;
    if (earlier == null) {
      if (file.restarts()) {
        List<NodeUrl> starting = file.followers.stream().filter(client::isListening).toList();
        awaitNodes(starting, file.followerRead, Deadline.after(RouteFinder.STARTUP));
      }
      // A write at the largest quorum waits for followers that are slow to start.
      write(client.newKey());
      followers =
          awaitNodes(
              file.followers,
              file.followerRead,
              Deadline.after(file.restarts() ? file.settle : Duration.ZERO));
    } else {
      List<NodeUrl> expected = earlier.nodes.stream().skip(1).map(StoreNode::url).toList();
      followers =
          awaitNodes(
              expected, file.followerRead, file.restarts() ? started : Deadline.after(file.settle));
      if (followers.size() < expected.size()) {
        throw new TargetException(
            "after the quorum was set, no response from "
                + expected.stream().filter(url -> !followers.containsKey(url)).toList());
      }
    }
    confirmation = write(key);
    if (earlier != null && !(file.restarts() && earlier.isOnAFollower())) {
      // The file is known to be right, so a write that reaches no follower is for the verdicts.
      nodes.addAll(earlier.nodes);
      checkNotRestarted();
      quorum.checkRunning();
      return;
    }
    if (!learn(leader, file.leaderRead)) {
      throw readFailure(
          "the trial read did not return the value that was just written", leader, file.leaderRead);
    }
    // A graded store gets the verdicts that need no followers, unless they are known to have a
    // route.
    boolean optional =
        earlier == null
            && file.owner != null
            && file.followerRead.request().equals(file.leaderRead.request());
    if (!followers.isEmpty() && !learn(followers, file.followerRead) && !optional) {
      throw readFailure(
          "no follower returned the value that the leader has; "
              + (earlier == null
                  ? "the store does not replicate, or its followers need another request (follower.read); if they serve no reads, write followers = "
                      + file.followers.size()
                  : "have the command restart the followers too"),
          followers,
          file.followerRead);
    }
    quorum.checkRunning();
  }

  /** A follower that is never read must be up too, or it would count as a second stopped one. */
  private List<NodeUrl> awaitOwnedFollowers(@Nullable Trial earlier) throws TargetException {
    if (file.owner == null) {
      return List.of();
    }
    List<NodeUrl> expected = earlier == null ? file.owner.followers() : earlier.responding;
    Deadline deadline =
        earlier == null ? Deadline.after(file.owner.start().plus(file.settle)) : started;
    return List.copyOf(awaitNodes(expected, file.followerRead, deadline).keySet());
  }

  /**
   * Returns the nodes that respond in time, each with its status for a missing key. Docker accepts
   * connections before a node has started, so it takes a response.
   */
  private Map<NodeUrl, Integer> awaitNodes(
      List<NodeUrl> urls, TargetFile.Read read, Deadline deadline) throws TargetException {
    Map<NodeUrl, Integer> statuses = new TreeMap<>(Comparator.comparingInt(urls::indexOf));
    while (true) {
      quorum.checkRunning();
      for (NodeUrl url : urls) {
        if (!statuses.containsKey(url) && client.isListening(url)) {
          Response response = read(url, read, missingKey);
          if (StoreNode.isUp(response)) {
            statuses.put(url, response.status());
          }
        }
      }
      if (statuses.size() == urls.size() || deadline.hasPassed()) {
        return statuses;
      }
      client.pause(StoreClient.POLL);
    }
  }

  private Response write(String newKey) throws TargetException {
    Deadline deadline = Deadline.after(file.restarts() ? file.settle : Duration.ZERO);
    for (int attempt = 1; ; attempt++) {
      Response response = client.await(client.write(newKey, VALUE));
      if (client.isConfirmed(response)) {
        return response;
      }
      if (response.status() / 100 == 4 || (attempt >= WRITE_ATTEMPTS && deadline.hasPassed())) {
        throw writeFailure(newKey, response);
      }
      quorum.checkRunning();
      client.pause(StoreClient.POLL);
    }
  }

  /** Blames the target file only where it can be the cause. */
  private TargetException writeFailure(String newKey, Response response) {
    String request = file.write.describe(file.leader, Map.of("key", newKey, "value", VALUE));
    if (Acknowledgements.hasSuccessStatus(response)) {
      return new TargetException(
          "the trial write failed, judging by the response's body; look for the error in the store's log, or let write.success say what a success contains",
          request,
          response,
          file.success == null ? file.write.setting() : file.success);
    }
    boolean ofStore =
        !response.arrived()
            || (response.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR
                && response.status() != HttpURLConnection.HTTP_NOT_IMPLEMENTED);
    if (!ofStore) {
      return new TargetException("the trial write failed", request, response, file.write.setting());
    }
    boolean stored =
        ValuePath.find(
                ValuePath.document(read(file.leader, file.leaderRead, newKey)), newKey, VALUE)
            .filter(path -> path.hasKey() || file.leaderRead.request().hasKey())
            .isPresent();
    return new TargetException(
        "the store failed the trial write at w="
            + quorum.current()
            + (stored
                ? " after its leader had stored the value, so the target file is right; look for an exception or an unreachable follower in the store's log"
                : "; look for the error in the store's log, which also shows if the handler expects other fields than the write line has"),
        request,
        response,
        null);
  }

  /**
   * Adds nodes of one role, once any of them shows where its responses have the value. Returns
   * whether one did.
   */
  private boolean learn(Map<NodeUrl, Integer> missingStatuses, TargetFile.Read read)
      throws TargetException {
    ValuePath path = awaitValue(List.copyOf(missingStatuses.keySet()), read);
    if (path == null) {
      return false;
    }
    int usual =
        Collections.max(
            missingStatuses.values(),
            Comparator.comparingInt(
                status -> Collections.frequency(missingStatuses.values(), status)));
    for (NodeUrl url : missingStatuses.keySet()) {
      String name =
          url.equals(file.leader)
              ? Snapshot.LEADER
              : Snapshot.follower(file.followers.indexOf(url) + 1);
      StoreNode node = new StoreNode(client, name, url, read.request(), path, usual);
      nodes.add(node);
      if (isOn(node)) {
        witnesses.add(node);
      }
    }
    return true;
  }

  private @Nullable ValuePath awaitValue(List<NodeUrl> urls, TargetFile.Read read)
      throws TargetException {
    Deadline deadline =
        Deadline.after(urls.contains(file.leader) ? file.longestDelay() : file.settle);
    while (true) {
      boolean last = deadline.hasPassed();
      for (NodeUrl url : urls) {
        JsonNode document = ValuePath.document(read(url, read, key));
        Optional<ValuePath> found =
            ValuePath.find(document, key, VALUE)
                .filter(path -> path.hasKey() || read.request().hasKey());
        Setting given = read.value();
        if (found.isPresent()) {
          ValuePath path = given == null ? found.get() : ValuePath.parse(given.unquoted());
          if (given != null
              && !(path.read(document, key).contains(VALUE)
                  && (path.hasKey() || read.request().hasKey()))) {
            throw failure("the trial read has the value at " + found.get(), url, read, given);
          }
          return path;
        }
      }
      if (last) {
        return null;
      }
      client.pause(StoreClient.POLL);
    }
  }

  /** A follower that has outlived its leader may ignore the new leader's lower versions. */
  private boolean isOnAFollower() {
    return nodes.stream().skip(1).anyMatch(this::isOn);
  }

  private boolean isOn(StoreNode node) {
    return node.has(key).orElse(false);
  }

  private Response read(NodeUrl url, TargetFile.Read read, String wanted) {
    return client.await(client.send(url, read.request(), Map.of("key", wanted)));
  }

  private TargetException readFailure(
      String problem, Map<NodeUrl, Integer> statuses, TargetFile.Read read) {
    return failure(problem, statuses.keySet().iterator().next(), read, read.request().setting());
  }

  private TargetException failure(String problem, NodeUrl url, TargetFile.Read read, Setting line) {
    return new TargetException(
        problem, read.request().describe(url, Map.of("key", key)), read(url, read, key), line);
  }

  String key() {
    return key;
  }

  /** How the store, with all nodes running, confirmed a write of {@link #VALUE}. */
  Response confirmation() {
    return confirmation;
  }

  /** The leader, then the followers that this machine can reach. */
  List<StoreNode> nodes() {
    return List.copyOf(nodes);
  }

  /**
   * Fails if a node has been emptied since the trial: what it lacks then says nothing about
   * replication.
   */
  void checkNotRestarted() throws TargetException {
    Optional<StoreNode> emptied = emptiedNode();
    if (emptied.isPresent()) {
      throw new TargetException(
          emptied.get().url()
              + " has lost the trial's key; it has restarted, or runs several worker processes that do not share their data");
    }
  }

  /** A node that had the trial's key, and now responds without it. */
  Optional<StoreNode> emptiedNode() {
    for (StoreNode node : nodes) {
      Optional<Boolean> has = node.has(key);
      if (!witnesses.contains(node)) {
        if (has.orElse(false)) {
          witnesses.add(node);
        }
      } else if (!has.orElse(true)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }
}
