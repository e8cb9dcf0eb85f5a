package io.quorate.loadgen;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains what a cluster can still do after a node has exited, and which command repairs it. */
final class ClusterAdvice {
  private final @Nullable String launcher;
  private final int nodes;

  /**
   * @param launcher runs the commands of Quorate; if null, the advice names curl and java instead
   * @param nodes the size of the cluster
   */
  ClusterAdvice(@Nullable String launcher, int nodes) {
    this.launcher = launcher;
    this.nodes = nodes;
  }

  /**
   * Advice for a cluster that has no leader and only these followers.
   *
   * @param exited environment variables of the leader that exited, or else of the last node to exit
   */
  List<String> withoutLeader(List<NodeUrl> remaining, Map<String, String> exited) {
    NodeUrl next = remaining.get(0);
    // A write may exist only on the leader and one follower, so all nodes but one must remain.
    boolean losesNothing = remaining.size() >= Math.max(nodes - 1, nodes / 2 + 1);
    List<String> lines = new ArrayList<>();
    lines.add("  no node accepts writes now; the followers still serve local reads");
    if (losesNothing) {
      lines.add("  to promote a follower, type this in another terminal:");
      lines.add("    " + promotion(next, false));
    } else if (!NodeProcess.IN_MEMORY.equals(exited.get("DATA_DIR"))) {
      lines.add(
          "  too few nodes are left to be sure of every write; to start one again with its data,"
              + " type this in another terminal:");
      lines.add("    " + start(exited));
    } else {
      if (remaining.size() == 1) { // a leader serves once another node has followed it
        lines.add("  to start a follower for the new leader, type this in another terminal:");
        lines.add("    " + start(asFollower(exited)));
      }
      lines.add(
          "  too few nodes are left to be sure of every write; to promote a follower anyway, and"
              + " perhaps lose some:");
      lines.add("    " + promotion(next, true));
    }
    return lines;
  }

  private static Map<String, String> asFollower(Map<String, String> variables) {
    Map<String, String> following = new HashMap<>(variables);
    following.remove("FOLLOWER_URLS");
    following.put("ROLE", "follower");
    return following;
  }

  private String promotion(NodeUrl next, boolean force) {
    return launcher == null
        ? "curl -X POST '" + next + "/v1/promote" + (force ? "?force=true'" : "'")
        : launcher + " promote " + (force ? "--force " : "") + next;
  }

  /**
   * Advice for a cluster that has lost a node but has a leader.
   *
   * @param followers how many followers remain
   * @param variables environment variables of the node that exited
   */
  List<String> withoutFollower(NodeUrl leader, long followers, Map<String, String> variables) {
    return List.of(
        "  "
            + leader
            + " leads; writes that require more than the "
            + followers
            + (followers == 1 ? " follower" : " followers")
            + " left are not confirmed",
        "  to start the node again, type this in another terminal:",
        "    " + start(variables));
  }

  private String start(Map<String, String> variables) {
    String assignments =
        new TreeMap<>(variables)
            .entrySet().stream()
                .map(variable -> variable.getKey() + "=" + Launcher.quoted(variable.getValue()))
                .collect(Collectors.joining(" "));
    return assignments
        + " "
        + (launcher == null
            ? "java -cp "
                + Launcher.quoted(System.getProperty("java.class.path"))
                + " "
                + NodeCommand.NODE_MAIN
            : launcher + " node");
  }
}
