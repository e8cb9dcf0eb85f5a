package io.quorate.client.cluster;

import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One search for a cluster's leader. Probes all addresses at once, so that a frozen node delays
 * nothing, and also the leaders that they report.
 */
public final class LeaderSearch {
  /** How long to wait for other nodes once one has responded that does not lead. */
  private static final Duration AFTER_FIRST_RESPONSE = Duration.ofMillis(750);

  /** Why no node has responded. {@link Diagnosis} is more precise. */
  public enum Failure {
    TRANSIENT,
    /** No address can work with the client's settings. */
    PERMANENT,
    /** A node does not accept the token. */
    UNAUTHORIZED;

    static Failure of(Diagnosis diagnosis, boolean permanent) {
      if (diagnosis == Diagnosis.UNAUTHORIZED) {
        return UNAUTHORIZED;
      }
      return permanent ? PERMANENT : TRANSIENT;
    }
  }

  /**
   * What a search has found.
   *
   * @param leader null if no serving leader has responded
   * @param others the other nodes that had responded by then, the fastest first
   * @param problems why each address has not led to the leader
   * @param diagnosis the most informative cause among the problems
   * @param permanent whether no address can work with the client's settings
   */
  public record Result(
      @Nullable NodeReport leader,
      List<NodeReport> others,
      List<String> problems,
      Diagnosis diagnosis,
      boolean permanent) {
    /** A result without a precise diagnosis. */
    public Result(
        @Nullable NodeReport leader,
        List<NodeReport> others,
        List<String> problems,
        Failure failure) {
      this(
          leader,
          others,
          problems,
          failure == Failure.UNAUTHORIZED ? Diagnosis.UNAUTHORIZED : Diagnosis.OTHER,
          failure != Failure.TRANSIENT);
    }

    /** What the problems amount to. */
    public Failure failure() {
      return Failure.of(diagnosis, permanent);
    }

    /**
     * The leader, or else a node that has responded, preferably the one that knows the newest
     * leader.
     */
    public @Nullable NodeReport best() {
      return leader != null || others.isEmpty()
          ? leader
          : others.stream()
              .filter(NodeReport::knowsLeader)
              .max(Comparator.comparingLong(node -> node.status().getLong("epoch", 0)))
              .orElse(others.get(0));
    }

    public String describe() {
      return String.join("; ", problems);
    }
  }

  private final Transport transport;
  private final ClientThreads threads;
  private final Duration timeout;
  private final Set<NodeUrl> probed = new HashSet<>();
  private final BlockingQueue<Probe> outcomes = new LinkedBlockingQueue<>();

  private LeaderSearch(Transport transport, ClientThreads threads, Duration timeout) {
    this.threads = threads;
    this.transport = transport;
    this.timeout = timeout;
  }

  /** Searches through these nodes, and waits up to {@code timeout} for each request. */
  public static Result run(Transport transport, List<NodeUrl> nodes, Duration timeout)
      throws InterruptedException {
    return new LeaderSearch(transport, new ClientThreads(), timeout)
        .await(nodes.stream().map(Candidate::given).toList(), timeout.multipliedBy(2));
  }

  /** As {@link #run}, but prefers a follower that has responded to a long wait for the leader. */
  static Result quick(
      Transport transport, ClientThreads threads, List<Candidate> candidates, Duration timeout)
      throws InterruptedException {
    return new LeaderSearch(transport, threads, timeout).await(candidates, AFTER_FIRST_RESPONSE);
  }

  /** The reports of all candidates that respond in time. */
  static List<NodeReport> probeAll(
      Transport transport, ClientThreads threads, List<Candidate> candidates, Duration timeout)
      throws InterruptedException {
    LeaderSearch search = new LeaderSearch(transport, threads, timeout);
    candidates.forEach(search::start);
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    List<NodeReport> reports = new ArrayList<>();
    for (int pending = search.probed.size(); pending > 0; pending--) {
      if (search.outcomes.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
          instanceof Probe.Reached reached) {
        reports.add(reached.report());
      }
    }
    reports.sort(Comparator.comparing(NodeReport::id));
    return reports;
  }

  private void start(Candidate candidate) {
    if (probed.add(candidate.url())
        && !threads.tryStart(
            "search", () -> outcomes.add(Probe.of(candidate, transport, timeout)))) {
      outcomes.add(
          new Probe.Failed(
              "no thread is free to probe " + candidate.url(), Diagnosis.OTHER, false));
    }
  }

  private Result await(List<Candidate> candidates, Duration afterFirstResponse)
      throws InterruptedException {
    candidates.forEach(this::start);
    List<NodeReport> others = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    boolean permanent = true;
    EnumSet<Diagnosis> diagnoses = EnumSet.of(Diagnosis.OTHER);
    // Each probe times out by itself just before this, with a better message.
    long deadlineNanos = System.nanoTime() + timeout.plusMillis(100).toNanos();
    while (problems.size() < probed.size()) {
      Probe outcome = outcomes.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (outcome instanceof Probe.Reached reached) {
        NodeReport report = reached.report();
        if (report.isServingLeader()) {
          return new Result(report, others, problems, Diagnosis.OTHER, false);
        }
        if (others.isEmpty()) {
          deadlineNanos = System.nanoTime() + afterFirstResponse.toNanos();
        }
        others.add(report);
        diagnoses.add(Diagnosis.NO_LEADER);
        problems.add(report.describeNonLeader());
        report.leaderCandidates().forEach(this::start);
      } else if (outcome instanceof Probe.Failed failed) {
        problems.add(failed.problem());
        permanent &= failed.permanent();
        diagnoses.add(failed.diagnosis());
      } else {
        problems.add(
            "no response in time from " + (probed.size() - problems.size()) + " of " + probed);
        permanent = false;
        diagnoses.add(Diagnosis.UNREACHABLE);
        break;
      }
    }
    return new Result(
        null, others, problems, Collections.max(diagnoses), permanent && others.isEmpty());
  }
}
