package io.quorate.loadgen.external;

import io.quorate.charts.Audit;
import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.verdict.AgreementCheck;
import io.quorate.loadgen.verdict.LatencyCheck;
import io.quorate.loadgen.verdict.Probe;
import io.quorate.loadgen.verdict.QuorumCheck;
import io.quorate.loadgen.verdict.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the evidence for the verdicts. The measured load is no evidence on what a leader waits
 * for: with a small thread pool, even one client queues behind the replication of its earlier
 * writes.
 */
final class Auditor {
  private static final int PROBES_IN_ALL = 75;
  private static final int MIN_PROBES = 15;

  /**
   * With short delays, faults are rare and writes cheap. Each experiment then lasts this long, up
   * to {@link #MAX_REPEATS}.
   */
  private static final Duration MIN_TIME = Duration.ofSeconds(1);

  private static final int MAX_REPEATS = 100;

  /** Below the backlog of Python's servers, which is 5. */
  private static final int RACERS = 4;

  private static final int MIN_RACES = 2;

  private final TargetFile file;
  private final StoreClient client;
  private final Settler settler;
  private final AgreementCheck agreement;
  private final int quorums;
  private final List<Probe> probes = new ArrayList<>();

  Auditor(TargetFile file, StoreClient client, int quorums) {
    this.file = file;
    this.client = client;
    this.quorums = quorums;
    settler = new Settler(file, client);
    agreement = new AgreementCheck(file.topology().followers());
  }

  private static int probesEach(int quorums) {
    return Math.max(MIN_PROBES, PROBES_IN_ALL / quorums);
  }

  /** The expected duration of {@link #examine}. */
  static double seconds(TargetFile file, int quorums) {
    return Math.max(
        2.0 * MIN_TIME.toSeconds(),
        (probesEach(quorums) + 2 * MIN_RACES) * file.topology().maxMs() / 1e3);
  }

  /** Runs the experiments on an idle store that has this quorum. */
  void examine(Trial trial, int quorum) throws TargetException {
    List<Probe> found = new ArrayList<>();
    Deadline enough = Deadline.after(MIN_TIME);
    for (int done = 0; repeats(done, probesEach(quorums), enough); done++) {
      probe(trial.nodes(), quorum).ifPresent(found::add);
    }
    compare(trial, quorum, AgreementCheck.Writes.LONE, found.stream().map(Probe::key).toList());
    probes.addAll(found);
    enough = Deadline.after(MIN_TIME);
    for (int done = 0; trial.nodes().size() > 1 && repeats(done, MIN_RACES, enough); done++) {
      race(trial, quorum);
    }
  }

  private static boolean repeats(int done, int min, Deadline enough) {
    return done < min || (done < MAX_REPEATS && !enough.hasPassed());
  }

  private Optional<Probe> probe(List<StoreNode> nodes, int quorum) throws TargetException {
    String key = client.newKey();
    Deadline delivered = Deadline.after(file.longestDelay());
    Response write = client.await(client.write(key, TextValues.label(1)));
    // Without followers, a read of the leader still shows the overhead.
    List<StoreNode> followers = nodes.subList(1, nodes.size());
    List<CompletableFuture<Response>> sent =
        (followers.isEmpty() ? nodes : followers).stream().map(node -> node.send(key)).toList();
    List<Response> reads = sent.stream().map(client::await).toList();
    int having = 0;
    List<String> lacking = new ArrayList<>();
    for (int at = 0; at < followers.size(); at++) {
      Optional<Map<String, String>> values = followers.get(at).values(reads.get(at), List.of(key));
      if (values.isPresent() && values.get().isEmpty()) {
        lacking.add(followers.get(at).name());
      } else if (values.isPresent()) {
        having++;
      }
    }
    client.pause(having == file.topology().followers() ? Duration.ZERO : delivered.remaining());
    long readNanos =
        reads.stream()
            .mapToLong(read -> read.arrivedNanos() - write.arrivedNanos())
            .max()
            .orElseThrow();
    return client.isConfirmed(write)
        ? Optional.of(
            new Probe(
                quorum,
                key,
                (write.arrivedNanos() - write.sentNanos()) / 1e6,
                readNanos / 1e6,
                having,
                lacking,
                TargetException.printable(write.describe())))
        : Optional.empty();
  }

  private void race(Trial trial, int quorum) throws TargetException {
    String key = client.newKey();
    List<CompletableFuture<Response>> writes =
        IntStream.rangeClosed(1, RACERS)
            .mapToObj(racer -> client.write(key, TextValues.label(racer)))
            .toList();
    long confirmed = writes.stream().map(client::await).filter(client::isConfirmed).count();
    compare(
        trial,
        quorum,
        AgreementCheck.Writes.RACING,
        confirmed == RACERS ? List.of(key) : List.of());
  }

  /**
   * Waits for the nodes to settle, and compares them.
   *
   * @param keys only those without a failed write, about which a store promises nothing
   */
  void compare(Trial trial, int quorum, AgreementCheck.Writes writes, List<String> keys)
      throws TargetException {
    Snapshot settled =
        settler.await(
            trial.nodes(),
            keys,
            Deadline.after(
                writes == AgreementCheck.Writes.LONE ? Duration.ZERO : file.longestDelay()));
    trial.checkNotRestarted();
    if (settled == null) {
      agreement.addUnsettled();
    } else {
      agreement.add(quorum, writes, settled);
    }
  }

  Sweep.@Nullable Proof proof() {
    return agreement.proof();
  }

  /**
   * @param gap why the sweep is not enough to pass a store, or null
   */
  Audit audit(@Nullable String gap, List<String> notes) {
    Audit.Verdict latency = LatencyCheck.judge(file.topology(), probes);
    Audit.Verdict quorum = QuorumCheck.judge(file.topology(), probes);
    if (file.restarts() && LatencyCheck.ignoresQuorum(latency)) {
      // Most likely the store never got the setting, because a Compose file has a constant.
      latency = inconclusive(latency, "quorum_not_set", latency.summary());
      quorum =
          inconclusive(quorum, "quorum_not_set", "The command does not seem to change the quorum.");
    }
    boolean covered = gap == null && Probe.byQuorum(probes).size() == quorums;
    UnaryOperator<Audit.Verdict> limited =
        verdict ->
            covered || verdict.outcome() != Audit.Outcome.PASS
                ? verdict
                : inconclusive(
                    verdict,
                    "incomplete",
                    "No mistake was found, but "
                        + Objects.requireNonNullElse(gap, "at some quorum no write was confirmed")
                        + ".");
    return new Audit(
        file.name,
        limited.apply(latency),
        limited.apply(quorum),
        limited.apply(agreement.judge()),
        notes);
  }

  private static Audit.Verdict inconclusive(Audit.Verdict verdict, String finding, String summary) {
    return new Audit.Verdict(Audit.Outcome.INCONCLUSIVE, finding, summary, verdict.evidence());
  }
}
