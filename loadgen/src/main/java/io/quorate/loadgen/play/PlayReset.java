package io.quorate.loadgen.play;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns a playground to its start: no faults, the first leader and its settings, no keys and no
 * findings. Nodes keep running where possible, because a cold JVM distorts the chart. Thread-safe.
 */
final class PlayReset {

  /**
   * The state of the latest reset, for pages that have not requested it.
   *
   * @param problem null unless the reset has failed
   */
  record Progress(boolean running, @Nullable String problem) {}

  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(45);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration POLL = Duration.ofMillis(100);

  private final Playground playground;
  private final CheckedTraffic traffic;
  private final HttpClient client;
  private final StopSignal stop;
  private final NodeUrl firstLeader;
  private final List<NodeUrl> firstFollowers;
  private final JsonNode firstConfig;
  private final Request firstSettings;
  private volatile Progress progress = new Progress(false, null);

  /** Takes the cluster's current leader and settings as the start. */
  PlayReset(
      LocalCluster cluster,
      Playground playground,
      CheckedTraffic traffic,
      HttpClient client,
      StopSignal stop)
      throws CommandException {
    this.playground = playground;
    this.traffic = traffic;
    this.client = client;
    this.stop = stop;
    this.firstLeader = cluster.leader();
    this.firstFollowers = cluster.followers();
    this.firstConfig = send(firstLeader, Request.get("/v1/config"));
    ObjectNode settings = firstConfig.deepCopy();
    // The response omits unset zone settings, and shows an automatic quorum as a number.
    settings.putIfAbsent("write_zones", settings.numberNode(1));
    settings.putIfAbsent("leader_zone", settings.nullNode());
    JsonNode status = send(firstLeader, Request.get("/v1/status"));
    if (status.path("write_quorum_mode").asText().equals("automatic")) {
      settings.put("write_quorum", "auto");
    }
    this.firstSettings = Request.patchJson("/v1/config", settings.toString());
  }

  /** How the cluster differs from its start, as a clause; empty if it does not. */
  synchronized String changes() {
    if (!playground.events().isEmpty()) {
      return "there have been faults since the last reset";
    }
    try {
      if (!send(firstLeader, Request.get("/v1/status")).path("role").asText().equals("leader")) {
        return "another node leads";
      }
      boolean isSame = send(firstLeader, Request.get("/v1/config")).equals(firstConfig);
      return isSame ? "" : "the settings have changed";
    } catch (CommandException unavailable) {
      return "the first leader does not serve";
    }
  }

  Progress progress() {
    return progress;
  }

  /**
   * @param before runs while the cluster and the checker are still as the student has left them
   * @param after runs once the cluster is restored, or the reset has failed
   */
  synchronized void run(Runnable before, Runnable after) throws CommandException {
    progress = new Progress(true, null);
    String problem = null;
    try {
      before.run();
      traffic.stop();
      playground.undoFaults();
      awaitRestored();
      playground.restartTimeline();
    } catch (CommandException failed) {
      problem = failed.getMessage();
      throw failed;
    } finally {
      after.run();
      traffic.start();
      progress = new Progress(false, problem);
    }
  }

  private void awaitRestored() throws CommandException {
    long deadlineNanos = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
    while (true) {
      try {
        restore();
        return;
      } catch (CommandException notYet) {
        if (stop.await(POLL) || System.nanoTime() - deadlineNanos > 0) {
          playground.markDamaged();
          throw CommandException.failed(
              "the reset failed: " + notYet.getMessage() + "; reset again to start a new cluster");
        }
      }
    }
  }

  /** Idempotent. Fails while nodes are starting or catching up. */
  private void restore() throws CommandException {
    LeaderSearch.Found leader = new LeaderSearch(client, stop).findOnce(playground.runningNodes());
    if (leader == null) {
      throw CommandException.failed("there is no leader");
    }
    if (!leader.url().equals(firstLeader)) {
      LinkDelays.NONE.applyOrFail(client, leader.url()); // a delay would slow the switchover
      send(
          leader.url(),
          Request.of("POST", "/v1/switchover").withParameter("to", firstLeader.authority()));
    }
    if (!new StatusReader(client).leaderStatus(firstLeader).streamsTo(firstFollowers)) {
      throw CommandException.failed("a follower has not caught up");
    }
    send(firstLeader, firstSettings);
    deleteKeys();
  }

  /** Deletes by first character, because a prefix must not be empty. */
  private void deleteKeys() throws CommandException {
    String after = "";
    while (after != null) {
      JsonNode page =
          send(firstLeader, Request.get("/v1/kv?limit=1").withParameter("after", after));
      for (JsonNode entry : page.path("keys")) {
        String prefix = Character.toString(entry.path("key").asText().codePointAt(0));
        send(
            firstLeader,
            Request.of("DELETE", "/v1/kv")
                .withParameter("prefix", prefix)
                .withParameter("after", after));
      }
      after = page.path("next").textValue();
    }
  }

  private JsonNode send(NodeUrl node, Request request) throws CommandException {
    Response response = client.execute(node, request, RESPONSE_TIMEOUT);
    if (response.status() != Response.OK) {
      throw CommandException.failed(
          request.method()
              + " "
              + request.target()
              + " at "
              + node.authority()
              + ": "
              + response.describe());
    }
    return response.json();
  }
}
