package io.quorate.admin.backup.cluster;

import io.quorate.admin.backup.cluster.ClusterException.Outlook;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.client.cluster.LeaderSearch;
import io.quorate.client.cluster.NodeReport;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Transport;
import io.quorate.command.Advice;
import io.quorate.core.data.Revision;
import io.quorate.http.status.BackupReport;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests with which a backup reads a cluster. Thread-safe. */
public final class Cluster implements AutoCloseable {

  /** The pause between two attempts. */
  public static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** Makes a follower forward a request that it could serve itself. */
  private static final String FROM_LEADER = "?leader=true&timeout=1s";

  private static final Request LEADER_STATUS = Request.get("/v1/status" + FROM_LEADER);

  private static final String HEARTBEAT = "100ms";

  /** A frozen node is left after this time, about when the others have replaced it. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(1);

  /** Just after an election, the follower that has some writes may not serve them yet. */
  private static final Duration FOLLOWER_WAIT = Duration.ofSeconds(3);

  /** With random routing, so many requests miss one node of six in 1 of 200 cases. */
  private static final int GONE_RESPONSES = 30;

  private static final Duration GONE_PAUSE = Duration.ofMillis(50);

  private final List<NodeUrl> nodes;
  private final Transport transport;
  private final Router router;
  private final Duration timeout;

  public Cluster(List<NodeUrl> nodes, Credentials credentials, Duration timeout) {
    this.nodes = List.copyOf(nodes);
    this.transport = new Transport(credentials);
    this.router = new Router(transport, nodes);
    this.timeout = timeout;
  }

  /** Searches once for a leader that serves. */
  public LeaderStatus findLeader() throws ClusterException, InterruptedException {
    LeaderSearch.Result found = router.search(timeout);
    NodeReport best = found.best();
    if (best == null) {
      throw new ClusterException(
          found.describe() + Advice.on(found.diagnosis()),
          found.permanent() ? Outlook.REFUSED : Outlook.TRANSIENT);
    }
    return status(best);
  }

  /**
   * Why the given addresses that respond reject this client; null if one accepts it, or none
   * responds. A failed search does not tell: it counts as transient if any node is down.
   */
  public @Nullable ClusterException findRejection() {
    ClusterException rejection = null;
    for (NodeUrl node : nodes) {
      ClusterException failure;
      try {
        Response response = transport.send(node, Request.get("/v1/status"), MAX_SILENCE);
        if (response.status() == 200 && response.json().has("incarnation")) {
          return null;
        }
        failure = ClusterException.of(node, response);
      } catch (IOException failed) {
        failure = ClusterException.of(node, failed);
      }
      if (!failure.isTransient()) {
        rejection = failure;
      }
    }
    return rejection;
  }

  /** As {@link #findLeader}, but waits for an election until the timeout. */
  public LeaderStatus awaitLeader() throws ClusterException, InterruptedException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        return findLeader();
      } catch (ClusterException failed) {
        if (failed.isRefusal() || System.nanoTime() - deadlineNanos >= 0) {
          throw failed;
        }
        Thread.sleep(RETRY_PAUSE.toMillis());
      }
    }
  }

  /** Requests the leader's status through this node. */
  public LeaderStatus status(NodeReport contact) throws ClusterException {
    return status(contact, LEADER_STATUS);
  }

  /** The same, and reports the age of the latest moment that the backup can restore. */
  public LeaderStatus status(NodeReport contact, Duration age) throws ClusterException {
    return status(
        contact, LEADER_STATUS.withHeader(BackupReport.HEADER, Long.toString(age.toMillis())));
  }

  private LeaderStatus status(NodeReport contact, Request request) throws ClusterException {
    NodeUrl node = contact.url();
    long sentMillis = System.currentTimeMillis();
    Response response;
    try {
      response = transport.send(node, request, timeout);
    } catch (IOException failed) {
      throw ClusterException.of(node, failed);
    }
    // Rounded up, so that a mark never claims a write too early.
    long receivedMillis = System.currentTimeMillis() + 1;
    JsonObject status = response.json();
    if (response.status() != 200 || !status.has("confirmed_version") || !status.has("epoch")) {
      throw ClusterException.of(node, response);
    }
    if (!new NodeReport(node, response, status).isServingLeader()) {
      throw new ClusterException(node + " knows of no leader that serves");
    }
    return new LeaderStatus(
        contact,
        status.getString("cluster_id", ""),
        status.getString("incarnation", ""),
        status.requireLong("epoch"),
        new Mark(status.requireLong("confirmed_version"), sentMillis, receivedMillis),
        status.getLong("last_version", status.requireLong("confirmed_version")),
        1 + status.getObjects("followers").size(),
        status.getLong("store_bytes", 0));
  }

  /** Begins to download the leader's snapshot. */
  public StreamedResponse snapshot(LeaderStatus leader) throws ClusterException {
    NodeUrl node = leader.contact().url();
    try {
      StreamedResponse stream =
          transport.stream(node, Request.get("/v1/snapshot" + FROM_LEADER), timeout);
      if (!isSuccess(stream, "application/octet-stream")) {
        throw ClusterException.of(node, errorOf(stream));
      }
      return stream;
    } catch (IOException failed) {
      throw ClusterException.of(node, failed);
    }
  }

  /** This leader's lineage, which only the head of a snapshot has. */
  public Lineage lineage(LeaderStatus leader) throws ClusterException {
    return Lineage.of(snapshotHead(leader).state().epochState());
  }

  /** Downloads only the head of this leader's snapshot. */
  public SnapshotFile.Head snapshotHead(LeaderStatus leader) throws ClusterException {
    NodeUrl node = leader.contact().url();
    try (StreamedResponse snapshot = snapshot(leader)) {
      SnapshotFile.Head head =
          SnapshotFile.readHead("the snapshot of " + node, Channels.newChannel(snapshot.body()));
      if (head.state().epochState().leadership().epoch() != leader.epoch()) {
        throw new ClusterException("the leader has just changed; try again");
      }
      return head;
    } catch (CorruptionException damaged) {
      throw new ClusterException(String.valueOf(damaged.getMessage()));
    } catch (IOException failed) {
      throw ClusterException.of(node, failed);
    }
  }

  /**
   * Opens a watch at the leader's contact, or else at a follower whose history is longer. Such a
   * follower has at least one more write, but may never get the latest ones.
   */
  public WriteStream watch(LeaderStatus leader, Revision after, Selection keys)
      throws ClusterException, WritesGoneException, InterruptedException {
    long deadlineNanos = System.nanoTime() + FOLLOWER_WAIT.toNanos();
    WritesGoneException gone;
    try {
      return watch(leader.contact().url(), after, keys);
    } catch (WritesGoneException atContact) {
      gone = atContact;
    }
    while (true) {
      boolean undecided = false;
      for (NodeReport follower : router.followersOf(leader.contact())) {
        try {
          if (canServe(follower, leader, after)) {
            return watch(follower.url(), after, keys);
          }
          undecided = true;
        } catch (WritesGoneException atFollower) {
          if (atFollower.start().version() < gone.start().version()) {
            gone = atFollower;
          }
        } catch (ClusterException unavailable) {
          undecided = true;
        }
      }
      if (!undecided || System.nanoTime() - deadlineNanos >= 0) {
        throw gone;
      }
      Thread.sleep(RETRY_PAUSE.toMillis());
    }
  }

  /**
   * As {@link #watch(LeaderStatus, Revision, Selection)} for all keys, but slow to believe that the
   * writes are gone. The contact may be a load balancer, whose next node has a longer history.
   */
  public WriteStream watchAllPersistently(LeaderStatus leader, Revision after)
      throws ClusterException, WritesGoneException, InterruptedException {
    WritesGoneException gone;
    try {
      return watch(leader, after, Selection.ALL);
    } catch (WritesGoneException first) {
      gone = first;
    }
    long respondedNanos = System.nanoTime();
    int responses = 1;
    while (responses < GONE_RESPONSES) {
      Thread.sleep(GONE_PAUSE.toMillis());
      try {
        return watch(leader.contact().url(), after, Selection.ALL);
      } catch (WritesGoneException again) {
        responses++;
        respondedNanos = System.nanoTime();
      } catch (ClusterException failed) {
        // One dead node behind the balancer must not restart the count for ever.
        if (System.nanoTime() - respondedNanos > FOLLOWER_WAIT.toNanos()) {
          throw failed;
        }
      }
    }
    throw gone;
  }

  private static boolean canServe(NodeReport follower, LeaderStatus leader, Revision after) {
    JsonObject status = follower.status();
    long published =
        Math.min(status.getLong("confirmed_version", 0), status.getLong("applied_version", 0));
    return status.getLong("epoch", 0) == leader.epoch() && published > after.version();
  }

  private WriteStream watch(NodeUrl node, Revision after, Selection keys)
      throws ClusterException, WritesGoneException {
    Request request =
        Request.get("/v1/watch?heartbeat=" + HEARTBEAT + "&after=" + after)
            .withParameter(keys.exact() ? "key" : "prefix", keys.prefix().toString());
    Response error;
    try {
      StreamedResponse stream = transport.stream(node, request, timeout, MAX_SILENCE);
      if (isSuccess(stream, "text/event-stream")) {
        return new WriteStream(node, stream);
      }
      error = errorOf(stream);
    } catch (IOException failed) {
      throw ClusterException.of(node, failed);
    }
    Revision oldest = Revision.parse(error.json().getString("oldest", "")).orElse(null);
    if (error.status() != 410 || oldest == null) {
      throw ClusterException.of(node, error);
    }
    Revision start = new Revision(oldest.epoch(), oldest.version() - 1);
    if (start.version() == after.version() && start.epoch() > after.epoch()) {
      // The node's history begins with the same state, under the name of a later epoch.
      return watch(node, start, keys);
    }
    throw new WritesGoneException(start);
  }

  private static boolean isSuccess(StreamedResponse stream, String contentType) {
    return stream.head().status() == 200
        && stream.head().header("Content-Type").startsWith(contentType);
  }

  /** Closes the stream. A foreign body with status 200 is not read, because it may be endless. */
  private static Response errorOf(StreamedResponse stream) throws IOException {
    try (stream) {
      return stream.head().status() == 200 ? stream.head() : stream.readAll();
    }
  }

  /** Also ends the requests in progress. */
  @Override
  public void close() {
    transport.abort();
  }
}
