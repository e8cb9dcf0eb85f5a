package io.quorate.core.data;

import static io.quorate.core.data.JointConfig.NOBODY;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster as its leader knows them, and the settings that a next leader takes over.
 *
 * @param urls where nodes reach each other; those that have left are last
 * @param self index of this node; {@link JointConfig#NOBODY} if it was removed from the cluster
 * @param writeQuorum default for writes that do not ask for one
 * @param minDelayNanos lower bound of the injected delay
 * @param maxDelayNanos upper bound of the injected delay
 * @param config which of the nodes count
 */
public record Membership(
    List<String> urls,
    int self,
    int writeQuorum,
    long minDelayNanos,
    long maxDelayNanos,
    JointConfig config) {

  public Membership {
    urls = List.copyOf(urls);
  }

  /** The nodes with which a cluster begins. */
  public Membership(
      List<String> urls, int self, int writeQuorum, long minDelayNanos, long maxDelayNanos) {
    this(urls, self, writeQuorum, minDelayNanos, maxDelayNanos, JointConfig.ofFirst(urls.size()));
  }

  /**
   * The same nodes with the settings of the other. A write quorum that is a majority of the
   * followers there is one here, too.
   */
  public Membership withSettingsOf(Membership other) {
    return with(
        isMajority(other.writeQuorum, other.config.size() - 1)
            ? majority(config.size() - 1)
            : other.writeQuorum,
        other.minDelayNanos,
        other.maxDelayNanos);
  }

  /** The same nodes with other settings. A quorum of more followers than there are is lowered. */
  public Membership with(int newQuorum, long newMinDelayNanos, long newMaxDelayNanos) {
    return new Membership(
        urls,
        self,
        Math.min(newQuorum, config.size() - 1),
        newMinDelayNanos,
        newMaxDelayNanos,
        config);
  }

  /** The same nodes, of which these count. */
  public Membership with(JointConfig newVotes) {
    return new Membership(urls, self, writeQuorum, minDelayNanos, maxDelayNanos, newVotes);
  }

  /** Where the other nodes are, which are called followers, in the order of their links. */
  public List<String> others() {
    List<String> others = new ArrayList<>(urls);
    if (self != NOBODY) {
      others.remove(self);
    }
    return others;
  }

  /** What a node is called: the host of its URL, and the port if the URL has one. */
  public static String name(String url) {
    return url.substring(url.indexOf("://") + 3);
  }

  /**
   * Host and port, by which nodes are found. Nodes that begin to encrypt keep theirs. The case of
   * the host's letters and a dot at its end make no difference.
   */
  private static String place(String url) {
    String name = name(url).toLowerCase(Locale.ROOT).replaceFirst("\\.(?=(:[0-9]+)?$)", "");
    return name.matches(".*:[0-9]+") ? name : name + (url.startsWith("https") ? ":443" : ":80");
  }

  /** The node's index among the URLs. */
  public int nodeOf(int follower) {
    return self == NOBODY || follower < self ? follower : follower + 1;
  }

  /** The node's index among the followers. */
  public int followerOf(int node) {
    return self == NOBODY || node < self ? node : node - 1;
  }

  /** The node at this URL, if it counts or learns; else {@link JointConfig#NOBODY}. */
  public int find(String url) {
    for (int node = 0; node < urls.size(); node++) {
      if (config.stays(node) && place(urls.get(node)).equals(place(url))) {
        return node;
      }
    }
    return NOBODY;
  }

  /** Whether these are the URLs of the other nodes, in any order. */
  public boolean hasOthers(List<String> followers) {
    return followers.size() == others().size()
        && followers.stream().map(this::find).allMatch(node -> node != NOBODY && node != self);
  }

  /**
   * Why the disk that holds this membership must not be used at the URL, worded to follow the
   * node's name; null if it may. A copy of another node's disk would vote without the writes that
   * this node acknowledged.
   */
  public @Nullable String misplacedAt(String url) {
    int node = find(url);
    return isRemoved() || node == NOBODY || node == self
        ? null
        : "has the DATA_DIR of "
            + urls.get(self)
            + ", but the address of "
            + urls.get(node)
            + ": give it its own DATA_DIR back; if all nodes have moved, restore a backup";
  }

  /** Whether the same nodes count and learn. */
  public boolean hasNodesOf(Membership other) {
    return urls.equals(other.urls)
        && config.incoming() == other.config.incoming()
        && config.learner() == other.config.learner();
  }

  /** Whether this node was removed from the cluster. */
  public boolean isRemoved() {
    return self == NOBODY;
  }

  /** Whether this node learns, or counts by a change that can still be undone. */
  public boolean isJoining() {
    return config.stays(self) && !JointConfig.has(config.outgoing(), self);
  }

  /** Whether this node is being removed by a change that, as far as it knows, can be undone. */
  public boolean isLeaving() {
    return !isRemoved() && !config.stays(self);
  }

  /** Whether this node counts. */
  public boolean isVoter() {
    return JointConfig.has(config.incoming(), self);
  }

  /** What the node at this URL has to know. */
  public Membership seenBy(String url) {
    return seenBy(urls.stream().map(Membership::place).toList().indexOf(place(url)));
  }

  /** What this node has to know: that it was removed, if nobody needs it any more. */
  public Membership seenBy(int node) {
    int seen = node == NOBODY || config.isGone(node) ? NOBODY : node;
    return new Membership(urls, seen, writeQuorum, minDelayNanos, maxDelayNanos, config);
  }

  /** The same, confirmed by the leadership of this epoch. */
  public Membership at(long epoch) {
    return with(config.at(epoch));
  }

  /** The latest change can no longer be undone. */
  public Membership settled() {
    return with(config.settled());
  }

  /** Without the nodes that have left. */
  public Membership withoutGone() {
    return ordered(IntStream.range(0, urls.size()).filter(node -> !config.isGone(node)));
  }

  private Membership ordered(IntStream nodes) {
    List<Integer> order = nodes.boxed().toList();
    return new Membership(
        order.stream().map(urls::get).toList(),
        order.indexOf(self),
        writeQuorum,
        minDelayNanos,
        maxDelayNanos,
        config.ordered(order));
  }

  /**
   * The next step when a node is to come: it learns, and counts for nothing.
   *
   * @param replaced the node that is to leave then; {@link JointConfig#NOBODY} if none is
   */
  public Membership withLearner(String url, int replaced) {
    String leaves = replaced == NOBODY ? "" : urls.get(replaced);
    Membership present = withoutGone();
    List<String> all = new ArrayList<>(present.urls);
    all.add(url);
    JointConfig had = present.config;
    JointConfig next =
        new JointConfig(
            had.epoch(), had.incoming(), had.outgoing(), all.size() - 1, present.urls.indexOf(leaves));
    return new Membership(all, present.self, writeQuorum, minDelayNanos, maxDelayNanos, next);
  }

  /**
   * The next step when the learner has caught up: it counts, and the node that it replaces leaves.
   */
  public Membership withLearnerCounting() {
    JointConfig had = config;
    long without = had.replaced() == NOBODY ? had.incoming() : had.incoming() & ~(1L << had.replaced());
    return changed(without | 1L << had.learner(), had.replaced());
  }

  /** The next step when a node is to leave. */
  public Membership without(int node) {
    return changed(config.incoming() & ~(1L << node), node);
  }

  /**
   * These nodes count from now on; the one that leaves comes last. A write quorum that is a
   * majority of the followers stays one. Any other stays as it is, as long as there are enough
   * followers.
   */
  private Membership changed(long now, int leaves) {
    int followers = Long.bitCount(now) - 1;
    int quorum =
        isMajority(writeQuorum, config.size() - 1)
            ? majority(followers)
            : Math.min(writeQuorum, followers);
    JointConfig next = new JointConfig(config.epoch(), now, config.incoming(), NOBODY, NOBODY);
    IntStream others =
        IntStream.range(0, urls.size()).filter(node -> node != leaves && !next.isGone(node));
    return new Membership(urls, self, quorum, minDelayNanos, maxDelayNanos, next)
        .ordered(leaves == NOBODY ? others : IntStream.concat(others, IntStream.of(leaves)));
  }

  /**
   * Whether a write quorum is taken to mean a majority of the followers. One of one is not: as two
   * of two, it would let no node fail.
   */
  public static boolean isMajority(int writeQuorum, int followers) {
    return followers > 1 && writeQuorum == majority(followers);
  }

  /** The write quorum that is a majority of the followers; 0 if there are none. */
  public static int majority(int followers) {
    return followers == 0 ? 0 : followers / 2 + 1;
  }
}
