package io.quorate.it.support.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes and settings of a cluster.
 *
 * @param followers how many are started
 * @param leaderVariables variables of the leader, except the URLs of its followers
 * @param nodeVariables variables of every node, whichever leads
 * @param unstartedFollowers URLs of further followers that are never started
 * @param heapMegabytes maximum heap of each node
 * @param disks whether each node has a disk, that survives restarts
 */
public record ClusterPlan(
    int followers,
    Map<String, String> leaderVariables,
    Map<String, String> nodeVariables,
    List<String> unstartedFollowers,
    int heapMegabytes,
    boolean disks) {

  /** The default of test nodes: with several event loops, reads race writes on any machine. */
  public static final String EVENT_LOOPS = "3";

  private static final int HEAP_MEGABYTES = 192;

  public static ClusterPlan of(int followers) {
    return new ClusterPlan(followers, Map.of(), Map.of(), List.of(), HEAP_MEGABYTES, false);
  }

  /**
   * A plan in which every node has a disk and can therefore become the leader. The link timeout and
   * the read lease are short. Failover is manual, unless {@link #withElections} is called.
   */
  public static ClusterPlan withDisks(int followers) {
    return new ClusterPlan(followers, Map.of(), Map.of(), List.of(), HEAP_MEGABYTES, true)
        .everywhere("LINK_TIMEOUT_MS", "1000")
        .everywhere("LEASE_MS", "500")
        .everywhere("FAILOVER", "manual")
        .everywhere("WRITE_TIMEOUT_MS", "2000")
        .with("WRITE_QUORUM", "1");
  }

  /** A copy with automatic failover and the default read lease, which fast links shorten. */
  public ClusterPlan withElections() {
    return everywhere("FAILOVER", "")
        .everywhere("LEASE_MS", "2000")
        .everywhere("LINK_TIMEOUT_MS", "2000");
  }

  /** A copy that sets a variable on the leader. */
  public ClusterPlan with(String variable, String value) {
    Map<String, String> variables = with(leaderVariables, variable, value);
    return new ClusterPlan(
        followers, variables, nodeVariables, unstartedFollowers, heapMegabytes, disks);
  }

  /** A copy that sets a variable on every node. */
  public ClusterPlan everywhere(String variable, String value) {
    Map<String, String> variables = with(nodeVariables, variable, value);
    return new ClusterPlan(
        followers, leaderVariables, variables, unstartedFollowers, heapMegabytes, disks);
  }

  private static Map<String, String> with(
      Map<String, String> variables, String variable, String value) {
    Map<String, String> more = new LinkedHashMap<>(variables);
    more.put(variable, value);
    return more;
  }

  /** A copy with one more follower that is in the leader's configuration but is never started. */
  public ClusterPlan withUnstartedFollower(String url) {
    List<String> urls = new ArrayList<>(unstartedFollowers);
    urls.add(url);
    return new ClusterPlan(followers, leaderVariables, nodeVariables, urls, heapMegabytes, disks);
  }

  public ClusterPlan withHeap(int megabytes) {
    return new ClusterPlan(
        followers, leaderVariables, nodeVariables, unstartedFollowers, megabytes, disks);
  }

  /** All variables of a follower, except its address and its disk. */
  public Map<String, String> variablesOfFollower() {
    return with(nodeVariables, "ROLE", "follower");
  }

  /**
   * All variables of the leader, except its address and its disk.
   *
   * @param followerUrls the URLs of the followers that are started
   */
  public Map<String, String> variablesOfLeader(List<String> followerUrls) {
    List<String> urls = new ArrayList<>(followerUrls);
    urls.addAll(unstartedFollowers);
    Map<String, String> variables = new LinkedHashMap<>(nodeVariables);
    variables.putAll(leaderVariables);
    variables.put("ROLE", "leader");
    variables.put("FOLLOWER_URLS", String.join(",", urls));
    return variables;
  }
}
