package io.quorate.core.data;

import static io.quorate.core.data.JointConfig.NO_NODE;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster as its leader knows them, and the settings that the next leader inherits.
 *
 * @param urls the peer URLs; leaving and removed nodes come last
 * @param self index of this node; {@link JointConfig#NO_NODE} if it was removed from the cluster
 * @param writeQuorum the default for writes that specify none
 * @param minDelayNanos lower bound of the injected delay
 * @param maxDelayNanos upper bound of the injected delay
 * @param config the voters and the learner
 * @param policy the minimum write quorum, and whether the quorums follow the number of nodes
 */
public record Membership(
    List<String> urls,
    int self,
    int writeQuorum,
    long minDelayNanos,
    long maxDelayNanos,
    JointConfig config,
    QuorumPolicy policy,
    Zoning zoning) {

  /** So that a mask of 64 bits has one for each node. */
  public static final int MAX_FOLLOWERS = 63;

  public Membership {
    urls = List.copyOf(urls);
  }

  /** A cluster's initial membership. */
  public Membership(
      List<String> urls, int self, int writeQuorum, long minDelayNanos, long maxDelayNanos) {
    this(
        urls,
        self,
        writeQuorum,
        minDelayNanos,
        maxDelayNanos,
        JointConfig.initial(urls.size()),
        QuorumPolicy.NONE,
        Zoning.NONE);
  }

  /**
   * A copy with the other's settings. A write quorum that is a majority of the followers there
   * becomes a majority here. The quorum is no longer automatic.
   */
  public Membership withSettingsOf(Membership other) {
    return with(
            isMajority(other.writeQuorum, other.config.size() - 1)
                ? majority(config.size() - 1)
                : other.writeQuorum,
            other.minDelayNanos,
            other.maxDelayNanos)
        .with(policy.withAutomaticDefault(false));
  }

  /** A copy with other settings. The quorum is capped at the number of followers. */
  public Membership with(int newQuorum, long newMinDelayNanos, long newMaxDelayNanos) {
    return new Membership(
        urls,
        self,
        Math.min(newQuorum, config.size() - 1),
        newMinDelayNanos,
        newMaxDelayNanos,
        config,
        policy,
        zoning);
  }

  /** A copy with other settings. The quorum is capped at the number of followers. */
  public Membership with(ClusterSettings settings) {
    return with(settings.writeQuorum(), settings.minDelayNanos(), settings.maxDelayNanos())
        .with(settings.zones());
  }

  public Membership with(ZoneSettings settings) {
    return with(new Zoning(settings, zoning.labels()));
  }

  public Membership with(Zoning newZoning) {
    return new Membership(
        urls, self, writeQuorum, minDelayNanos, maxDelayNanos, config, policy, newZoning);
  }

  public ClusterSettings settings() {
    return new ClusterSettings(writeQuorum, minDelayNanos, maxDelayNanos, zoning.settings());
  }

  /** A copy with another configuration. */
  public Membership with(JointConfig newConfig) {
    return new Membership(
        urls, self, writeQuorum, minDelayNanos, maxDelayNanos, newConfig, policy, zoning);
  }

  /** A copy with another policy, and with the default write quorum that follows from it. */
  public Membership with(QuorumPolicy newPolicy) {
    int quorum =
        newPolicy.automaticDefault()
            ? Math.min(newPolicy.defaultQuorum(config.size()), config.size() - 1)
            : writeQuorum;
    return new Membership(
        urls, self, quorum, minDelayNanos, maxDelayNanos, config, newPolicy, zoning);
  }

  /** The URLs of the other nodes, in the order of their links and follower indexes. */
  public List<String> others() {
    List<String> others = new ArrayList<>(urls);
    if (self != NO_NODE) {
      others.remove(self);
    }
    return others;
  }

  /** A node's display name: the host of its URL, and the port if the URL has one. */
  public static String name(String url) {
    return url.substring(url.indexOf("://") + 3);
  }

  /**
   * The normalized host and port, which identify a node. The scheme is ignored, so a node keeps its
   * identity when TLS is enabled. So are the case of the host and a trailing dot.
   */
  private static String hostAndPort(String url) {
    // No regular expressions: both ends of every heartbeat get here once for each node.
    String name = name(url).toLowerCase(Locale.ROOT);
    int colon = name.lastIndexOf(':');
    boolean hasPort = colon > name.lastIndexOf(']');
    String host = hasPort ? name.substring(0, colon) : name;
    String port = hasPort ? name.substring(colon) : url.startsWith("https") ? ":443" : ":80";
    return (host.endsWith(".") ? host.substring(0, host.length() - 1) : host).concat(port);
  }

  /** Converts a follower index to an index among the URLs. */
  public int nodeOf(int follower) {
    return self == NO_NODE || follower < self ? follower : follower + 1;
  }

  /** Converts an index among the URLs to a follower index. */
  public int followerOf(int node) {
    return self == NO_NODE || node < self ? node : node - 1;
  }

  /**
   * The index of the voter or learner at this URL; {@link JointConfig#NO_NODE} if there is none.
   */
  public int find(String url) {
    String wanted = hostAndPort(url);
    for (int node = 0; node < urls.size(); node++) {
      if (config.isVoterOrLearner(node) && hostAndPort(urls.get(node)).equals(wanted)) {
        return node;
      }
    }
    return NO_NODE;
  }

  /** Whether these are the URLs of the other nodes, in any order. */
  public boolean hasOthers(List<String> followers) {
    return followers.size() == others().size()
        && followers.stream().map(this::find).allMatch(node -> node != NO_NODE && node != self);
  }

  /**
   * Checks that the disk with this membership belongs at the URL. A copy of another node's disk
   * would vote without the writes that this node acknowledged.
   *
   * @return the conflict, worded to follow the node's name; null if there is none
   */
  public @Nullable String addressConflict(String url) {
    int node = !isRemoved() && url.equals(urls.get(self)) ? self : find(url);
    return isRemoved() || node == NO_NODE || node == self
        ? null
        : "has the DATA_DIR of "
            + urls.get(self)
            + ", but the address of "
            + urls.get(node)
            + ": give it its own DATA_DIR back; if all nodes have moved, restore a backup";
  }

  /** Whether the other has the same URLs, voters and learner. */
  public boolean hasSameNodes(Membership other) {
    return urls.equals(other.urls)
        && config.incoming() == other.config.incoming()
        && config.learner() == other.config.learner();
  }

  /** Whether this node was removed from the cluster. */
  public boolean isRemoved() {
    return self == NO_NODE;
  }

  /** Whether this node is the learner, or became a voter through a change that is not settled. */
  public boolean isJoining() {
    return config.isVoterOrLearner(self) && !JointConfig.contains(config.outgoing(), self);
  }

  /** Whether this node is being removed by a change that, as far as it knows, is not settled. */
  public boolean isLeaving() {
    return !isRemoved() && !config.isVoterOrLearner(self);
  }

  /** Whether this node is an incoming voter. */
  public boolean isVoter() {
    return JointConfig.contains(config.incoming(), self);
  }

  /** The membership to send to the node at this URL. */
  public Membership seenBy(String url) {
    int exact = urls.indexOf(url);
    return seenBy(
        exact != NO_NODE
            ? exact
            : urls.stream().map(Membership::hostAndPort).toList().indexOf(hostAndPort(url)));
  }

  /** The membership to send to this node. A removed node gets one in which it has no index. */
  public Membership seenBy(int node) {
    int seen = node == NO_NODE || config.isRemoved(node) ? NO_NODE : node;
    return new Membership(
        urls, seen, writeQuorum, minDelayNanos, maxDelayNanos, config, policy, zoning);
  }

  /** A copy that is confirmed by the leadership of this epoch. */
  public Membership atEpoch(long epoch) {
    return with(config.atEpoch(epoch));
  }

  /** A copy in which the latest change can no longer be undone. */
  public Membership leaveJoint() {
    return with(config.settled());
  }

  /** A copy without the removed nodes. */
  public Membership withoutRemoved() {
    return reordered(IntStream.range(0, urls.size()).filter(node -> !config.isRemoved(node)));
  }

  private Membership reordered(IntStream nodes) {
    List<Integer> order = nodes.boxed().toList();
    List<String> kept = order.stream().map(urls::get).toList();
    return new Membership(
        kept,
        order.indexOf(self),
        writeQuorum,
        minDelayNanos,
        maxDelayNanos,
        config.reordered(order),
        policy,
        zoning.restrictedTo(kept));
  }

  /**
   * The first step in adding a node: it joins as a non-voting learner, so that it does not reduce
   * availability while it catches up (Ongaro's dissertation, section 4.2.1).
   *
   * @param replaced the node to remove when the learner is promoted; {@link JointConfig#NO_NODE} if
   *     there is none
   */
  public Membership withLearner(String url, int replaced) {
    String leaving = replaced == NO_NODE ? "" : urls.get(replaced);
    Membership current = withoutRemoved();
    List<String> all = new ArrayList<>(current.urls);
    all.add(url);
    JointConfig old = current.config;
    JointConfig next =
        new JointConfig(
            old.epoch(),
            old.incoming(),
            old.outgoing(),
            all.size() - 1,
            current.urls.indexOf(leaving));
    return new Membership(
        all, current.self, writeQuorum, minDelayNanos, maxDelayNanos, next, policy, zoning);
  }

  /**
   * The second step in adding a node: the learner becomes a voter, and the node that it replaces is
   * removed.
   */
  public Membership withLearnerPromoted() {
    JointConfig old = config;
    long without =
        old.replaced() == NO_NODE ? old.incoming() : old.incoming() & ~(1L << old.replaced());
    return withVoters(without | 1L << old.learner(), old.replaced());
  }

  /** The only step in removing a node. */
  public Membership without(int node) {
    return withVoters(config.incoming() & ~(1L << node), node);
  }

  /**
   * A joint configuration with these incoming voters and the leaving node last. An automatic write
   * quorum follows the number of nodes, and one that is a majority of the followers remains a
   * majority. Any other is kept, but capped at the number of followers.
   */
  private Membership withVoters(long incoming, int leaving) {
    int followers = Long.bitCount(incoming) - 1;
    int quorum =
        isMajority(writeQuorum, config.size() - 1)
            ? majority(followers)
            : Math.min(writeQuorum, followers);
    JointConfig next =
        new JointConfig(config.epoch(), incoming, config.incoming(), NO_NODE, NO_NODE);
    IntStream others =
        IntStream.range(0, urls.size()).filter(node -> node != leaving && !next.isRemoved(node));
    return new Membership(urls, self, quorum, minDelayNanos, maxDelayNanos, next, policy, zoning)
        .with(policy)
        .reordered(leaving == NO_NODE ? others : IntStream.concat(others, IntStream.of(leaving)));
  }

  /**
   * Whether a write quorum is interpreted as a majority of the followers. One of one is not: it
   * would grow to two of two, which tolerates no failure.
   */
  public static boolean isMajority(int writeQuorum, int followers) {
    return followers > 1 && writeQuorum == majority(followers);
  }

  /** The write quorum that is a majority of the followers; 0 if there are none. */
  public static int majority(int followers) {
    return followers == 0 ? 0 : followers / 2 + 1;
  }
}
