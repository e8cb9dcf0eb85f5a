package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.ClusterStatus;
import io.quorate.client.RejectedException;
import io.quorate.client.UnavailableException;
import io.quorate.client.cluster.LeaderSearch;
import io.quorate.client.cluster.NodeReport;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reads the status and snapshots, from the leader if any node can reach it. Thread-safe. */
public final class ClusterReader {
  /** Makes a follower forward a request that it could serve itself. */
  private static final String FROM_LEADER = "?leader=true&timeout=1s";

  /** The first bytes of a snapshot in every format. */
  private static final String SNAPSHOT_MAGIC = "QUORSNAP";

  private final Transport transport;
  private final Router router;
  private final Caller caller;
  private final Duration timeout;

  public ClusterReader(Transport transport, Router router, Caller caller, Duration timeout) {
    this.transport = transport;
    this.router = router;
    this.caller = caller;
    this.timeout = timeout;
  }

  public boolean snapshot(OutputStream out) throws IOException {
    try (StreamedResponse response =
        caller.call(timeout, caller.observe(CallReport.Kind.SNAPSHOT), this::openSnapshot)) {
      byte[] start = response.body().readNBytes(SNAPSHOT_MAGIC.length());
      if (!new String(start, StandardCharsets.US_ASCII).equals(SNAPSHOT_MAGIC)) {
        throw new UnavailableException("not a node's response: the download is not a snapshot");
      }
      out.write(start);
      response.body().transferTo(out);
      return response.head().header("Snapshot-May-Be-Behind").isEmpty();
    }
  }

  /** Prefers the leader's snapshot, because a follower's may lack confirmed writes. */
  private @Nullable StreamedResponse openSnapshot(Caller.Attempt attempt) throws IOException {
    String type = "application/octet-stream";
    StreamedResponse forwarded = null;
    if (!attempt.isAtLeader()) {
      try {
        forwarded = attempt.open(Request.get("/v1/snapshot" + FROM_LEADER), type, timeout);
      } catch (RejectedException notForwarded) {
        // A follower of 2.0 does not forward the rights of a client certificate.
      }
    }
    return forwarded != null ? forwarded : attempt.open(Request.get("/v1/snapshot"), type, timeout);
  }

  /**
   * The nodes of the cluster. Does not wait for a leader.
   *
   * @param inspect whether to request the followers' own problems too
   */
  public ClusterStatus status(boolean inspect) {
    caller.checkOpen();
    Reporter.Observation observation = caller.observe(CallReport.Kind.STATUS);
    Throwable failure = null;
    try {
      return searchStatus(inspect);
    } catch (RuntimeException | Error failed) {
      failure = failed;
      throw failed;
    } finally {
      if (observation != null) {
        observation.end(1, failure);
      }
    }
  }

  private ClusterStatus searchStatus(boolean inspect) {
    try {
      LeaderSearch.Result found = router.search(timeout);
      NodeReport best = found.best();
      if (best == null) {
        throw new UnavailableException(found.describe(), found.diagnosis());
      }
      if (best.isLeader()) {
        return ofLeader(best, best.url().toString(), inspect);
      }
      return best.knowsLeader()
          ? statusThrough(best.url(), found, inspect)
          : StatusParser.withoutLeader(found, found.describe());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Failures.interrupted();
    }
  }

  /** Requests the status of a leader that only its follower may be able to reach. */
  private ClusterStatus statusThrough(NodeUrl follower, LeaderSearch.Result found, boolean inspect)
      throws InterruptedException {
    String reason = found.describe();
    try {
      Response response =
          transport.send(follower, Request.get("/v1/status" + FROM_LEADER), timeout);
      JsonObject status = response.json();
      NodeReport forwarded = new NodeReport(follower, response, status);
      if (forwarded.isLeader()) {
        return ofLeader(forwarded, status.getString("leader_url", ""), inspect);
      }
      if (response.isProblem()) {
        reason = follower + " cannot get its leader's status: " + response.describe();
      }
    } catch (IOException failed) {
      // The search has already found why the leader is out of reach.
    }
    return StatusParser.withoutLeader(found, reason);
  }

  private ClusterStatus ofLeader(NodeReport leader, String url, boolean inspect)
      throws InterruptedException {
    return StatusParser.ofLeader(leader, url, inspect ? router.followersOf(leader) : null);
  }
}
