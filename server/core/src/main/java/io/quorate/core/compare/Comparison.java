package io.quorate.core.compare;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.state.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One pass of a leader over all keys, a range at a time. Each key whose last write is at or below
 * the start version is compared, unless it is written again meanwhile. The pass changes no state,
 * and no write waits for it.
 *
 * <p>The owner of the leader's state calls all methods, and only while that leadership lasts.
 */
public final class Comparison {

  /** The effects of a comparison. No method may call back before it returns. */
  public interface Port {

    /** Reads the leader's store, and then calls {@link Comparison#onRead}. */
    void read(Range range);

    /** Sends the request, and then calls {@link Comparison#onReply} or {@link Comparison#skip}. */
    void request(int follower, RangeRequest request);

    /** A range other than the last has a difference. These findings clear no node yet. */
    default void foundDifference(Findings soFar) {}

    void completed(Findings findings);
  }

  /** A follower may read this many times as much as the leader, since it may have newer keys. */
  public static final int FOLLOWER_FACTOR = 2;

  private static final int KEYS_PER_BUCKET = 4;

  /**
   * A range that the leader has read.
   *
   * @param lastVersion the leader's, after the read
   */
  private record Step(Range range, RangeContents own, List<Long> sums, long lastVersion) {}

  private final NodeState state;
  private final long startVersion;
  private final long startKeys;
  private final int rangeBytes;
  private final Port port;
  private final Findings findings;

  /** The replies for the current step, by node. */
  private final Map<Integer, RangeReply> replies = new TreeMap<>();

  /** Null while the leader reads. */
  private @Nullable Step step;

  /**
   * The followers with a request in flight: bit f is follower f. Invariant: 0 while the leader
   * reads.
   */
  private long awaitedMask;

  /**
   * @param voterMask bit f is set if follower f is a voter
   * @param startVersion at most the leader's last version
   * @param rangeBytes the heap for the leader's fingerprints of one range
   */
  public Comparison(
      NodeState state,
      int followers,
      long voterMask,
      long startVersion,
      int rangeBytes,
      Port port) {
    // A follower could never reach a later version, and would be skipped for ever.
    Invariants.check(
        startVersion <= state.history().backlog().last(), "a pass starts at an assigned version");
    this.state = state;
    this.startVersion = startVersion;
    this.startKeys = state.store().keys();
    this.rangeBytes = rangeBytes;
    this.port = port;
    this.findings = new Findings(followers, voterMask);
  }

  /**
   * Denies a node that is known to differ its vote on keys. Together with a node that it has
   * refilled, it could outvote the last right copy.
   */
  public void distrust(int node) {
    findings.nodes().get(node).trusted = false;
  }

  public void start() {
    read(Range.START, Range.END);
  }

  private void read(Key from, Key below) {
    Invariants.check(awaitedMask == 0, "no request is in flight while the leader reads");
    Invariants.check(from.compareTo(below) < 0, "a pass advances with every range");
    step = null;
    replies.clear();
    // A pass would never end if clients added keys ahead of it faster than it reads them.
    boolean outrun = findings.nodes().get(Findings.LEADER).digest.keys() > 2 * startKeys;
    Revision start = new Revision(state.epochState().leadership().epoch(), startVersion);
    port.read(new Range(from, below, rangeBytes, outrun ? start : Range.ANY));
  }

  public void onRead(Range range, RangeContents own) {
    Invariants.check(step == null, "the leader reads each range once");
    int buckets =
        (int) Math.min(RangeRequest.MAX_BUCKETS, 1 + own.digest().keys() / KEYS_PER_BUCKET);
    Range covered =
        new Range(range.from(), own.end(), FOLLOWER_FACTOR * rangeBytes, range.newest());
    Step next = new Step(covered, own, own.sums(buckets), state.lastVersion());
    step = next;
    requestAll(next, startVersion);
  }

  private void requestAll(Step current, long version) {
    replies.clear();
    var request =
        new RangeRequest(state.epochState().leadership(), version, current.range(), current.sums());
    for (int node = 1; node < findings.nodes().size(); node++) {
      if (findings.nodes().get(node).skipped == null) {
        awaitedMask |= 1L << (node - 1);
        port.request(node - 1, request);
      }
    }
    judgeIfComplete();
  }

  public void onReply(int follower, RangeReply reply) {
    NodeFindings node = findings.nodes().get(follower + 1);
    String rejection = rejection(node, reply);
    if (rejection != null) {
      skip(follower, rejection);
      return;
    }
    node.process = reply.process();
    node.appliedVersion = reply.appliedVersion();
    replies.put(follower + 1, reply);
    endRequest(follower);
  }

  private @Nullable String rejection(NodeFindings node, RangeReply reply) {
    if (reply.end().compareTo(Objects.requireNonNull(step).range().from()) <= 0) {
      return "has replied with another range";
    }
    if (!node.process.equals(ProcessIdentity.NONE)) {
      return node.process.equals(reply.process()) ? null : "has restarted";
    }
    // One copy under two names could outvote the leader.
    boolean alias =
        findings.nodes().stream().anyMatch(other -> other.process.equals(reply.process()));
    return alias ? "is the same process as another follower" : null;
  }

  /** Continues without a follower whose request has failed. */
  public void skip(int follower, String reason) {
    findings.nodes().get(follower + 1).skipped = reason;
    endRequest(follower);
  }

  /** A second end would have the range judged without another follower's copy. */
  private void endRequest(int follower) {
    long bit = 1L << follower;
    Invariants.check((awaitedMask & bit) != 0, "each request for a range ends once");
    awaitedMask &= ~bit;
    judgeIfComplete();
  }

  private void judgeIfComplete() {
    if (awaitedMask != 0) {
      return;
    }
    Step current = Objects.requireNonNull(step);
    Range range = current.range();
    Key end =
        replies.values().stream().map(RangeReply::end).min(Key::compareTo).orElse(range.below());
    if (end.compareTo(range.below()) < 0) {
      read(range.from(), end);
      return;
    }
    List<Difference> found =
        new RangeJudge(state, startVersion, current.own(), current.sums().size())
            .differences(replies);
    // A follower that is behind may still hold a key whose tombstone the leader has dropped. It may
    // also lack a key that the leader has lost, and so give the wrong copy a majority.
    boolean behind =
        replies.values().stream().anyMatch(reply -> reply.appliedVersion() < current.lastVersion());
    if (behind && !found.isEmpty()) {
      requestAll(current, current.lastVersion());
      return;
    }
    findings.addRange(current.own().digest(), replies, found);
    if (range.below().equals(Range.END)) {
      findings.markComplete();
      port.completed(findings);
    } else {
      if (!found.isEmpty()) {
        port.foundDifference(findings);
      }
      read(range.below(), Range.END);
    }
  }
}
