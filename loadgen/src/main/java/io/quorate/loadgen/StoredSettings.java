package io.quorate.loadgen;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.flags.Flags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares a cluster that has started from its data with the flags of {@code quorate cluster}. A
 * restart undoes no change made at run time, so its members and settings may differ from them.
 */
final class StoredSettings {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(200);

  /**
   * If another node leads, the first node needs a moment to send it the flags that have changed.
   */
  private static final int POLLS = 15;

  /** The part of {@code GET /v1/config} that flags set. */
  record Config(int writeQuorum, @JsonUnwrapped DelayRange delay) {}

  private StoredSettings() {}

  /** One line for each difference, with its remedy. */
  static List<String> differences(
      LocalCluster cluster, LocalCluster.Config flags, HttpClient client, StopSignal stop)
      throws CommandException {
    List<String> lines = new ArrayList<>();
    for (int poll = 0; poll < POLLS; poll++) {
      Config stored =
          client
              .execute(cluster.leader(), Request.get("/v1/config"), RESPONSE_TIMEOUT)
              .as(Config.class);
      if (stored != null) {
        lines = ofSettings(stored, flags, cluster.leader());
      }
      if (lines.isEmpty() || stop.await(POLL)) {
        break;
      }
    }
    NodeStatus leader = new StatusReader(client).status(cluster.leader());
    if (leader != null && leader.isLeader()) {
      List<NodeUrl> members = leader.followers().stream().map(NodeStatus.Follower::url).toList();
      lines.addAll(ofMembers(members, cluster.followers()));
    }
    return lines;
  }

  static List<String> ofSettings(Config stored, LocalCluster.Config flags, NodeUrl leader)
      throws CommandException {
    List<String> lines = new ArrayList<>();
    String given = flags.writeQuorum();
    int quorum =
        given == null
            ? stored.writeQuorum()
            : Flags.quorum("--write-quorum", given, flags.followers());
    if (quorum != stored.writeQuorum()) {
      lines.add(
          "the data keeps the write quorum "
              + stored.writeQuorum()
              + remedy("{\"write_quorum\":" + quorum + "}", leader));
    }
    DelayRange delay = stored.delay();
    if (flags.followers() > 0 && !areEqual(delay, flags.delays())) {
      lines.add(
          "the data keeps a delay of "
              + new Topology.Link(delay.minMs(), delay.maxMs()).range()
              + remedy(new LinkDelays(flags.delays(), Map.of()).json(), leader));
    }
    return lines;
  }

  /** Nodes round a delay to nanoseconds. */
  private static boolean areEqual(DelayRange one, DelayRange other) {
    return Math.abs(one.minMs() - other.minMs()) + Math.abs(one.maxMs() - other.maxMs()) < 1e-5;
  }

  private static String remedy(String json, NodeUrl leader) {
    return "; to use the flags instead: curl -X PATCH -d '" + json + "' " + leader + "/v1/config";
  }

  static List<String> ofMembers(List<NodeUrl> members, List<NodeUrl> started) {
    List<String> lines = new ArrayList<>();
    for (NodeUrl node : started) {
      if (!members.contains(node)) {
        lines.add(node + " is no member of the cluster in this data; the command members adds it");
      }
    }
    for (NodeUrl member : members) {
      if (!started.contains(member)) {
        lines.add(
            member
                + " is a member that this command does not start; start it, or remove it with the command members");
      }
    }
    return lines;
  }
}
