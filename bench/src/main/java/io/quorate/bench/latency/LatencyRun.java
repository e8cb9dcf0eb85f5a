package io.quorate.bench.latency;

import io.quorate.bench.results.Machine;
import io.quorate.bench.results.Versions;
import io.quorate.bench.tools.Plan;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The contents of {@code latency.json}.
 *
 * @param command as it was typed
 * @param date when the run began, ISO 8601
 * @param commit of the measured sources
 * @param peers the version of each other system's server, by its command
 */
public record LatencyRun(
    String command,
    String date,
    String commit,
    Machine machine,
    Map<String, String> peers,
    LatencyReport report) {

  /** Whether the run has all systems in a full plan, a snapshot, and no uncommitted changes. */
  public boolean suitsPublication() {
    List<LatencyReport.Point> points = report.points();
    return Versions.isCleanCommit(commit)
        && report.failure() == null
        && report.keys() >= Plan.full(1).keys()
        && !report.snapshotTurns().isEmpty()
        && points.size() == Latency.RATES.size() * Subject.values().length
        && points.stream().allMatch(point -> point.outcomes().size() >= Latency.DEFAULT_ROUNDS);
  }

  public String markdown() {
    String versions =
        peers.entrySet().stream()
            .map(peer -> peer.getKey() + " " + peer.getValue())
            .sorted()
            .collect(Collectors.joining(", "));
    return report.markdown()
        + "\n- Run: `"
        + command
        + "` at commit `"
        + commit
        + "`, "
        + date
        + ".\n- Machine: "
        + machine.described()
        + ".\n- Tools: "
        + versions
        + ".\n";
  }
}
