package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.summary.Overlaps;
import io.quorate.charts.summary.ReorderingTable;
import io.quorate.charts.summary.ResidualTable;
import io.quorate.charts.summary.StalenessTable;
import io.quorate.charts.summary.ZoneTable;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.store.MismatchCounter;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports one sweep on the terminal and in files. The sweep's file is rewritten from time to time,
 * and marked as incomplete until the end, so the results survive if our process is killed.
 */
public final class SweepReport {
  private final SweepOutput output;
  private final PrintStream out;
  private final SweepDirectory directory;
  private final List<String> command;
  private final SweepTarget target;
  private final Sweep.Machine machine;
  private final SweepResults results;
  private final String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  private final SweepPlan plan;
  private final MismatchCounter mismatches;

  /**
   * @param command the command line
   */
  public SweepReport(
      SweepOutput output,
      SweepDirectory directory,
      List<String> command,
      SweepPlan plan,
      SweepTarget target,
      MismatchCounter mismatches) {
    this.output = output;
    this.out = output.context().out();
    this.directory = directory;
    this.command = command;
    this.plan = plan;
    this.target = target;
    this.machine = SettingsText.machine(target.describe().server());
    this.results = new SweepResults(plan.settings());
    this.mismatches = mismatches;
  }

  /** Prints what is about to be measured. */
  public void printHeader() {
    if (output.isBrief()) {
      return;
    }
    Sweep.Settings settings = SettingsText.of(plan, target);
    out.println(
        "leader "
            + settings.leader()
            + ", "
            + settings.followers()
            + " followers"
            + (settings.fsync() == null ? "" : ", " + Caption.storage(settings)));
    out.println("injected delay " + settings.topology().describe());
    if (!settings.topology().zones().isEmpty()) {
      out.println("zones: " + settings.topology().describeZones());
    }
    if (plan.settings().verdictsOnly()) {
      out.println("write quorums " + plan.quorums() + ", verdicts only");
      return;
    }
    SettingsText.load(settings, plan.settings().quick()).forEach(out::println);
    out.printf(
        Locale.ROOT,
        "write quorums %s, %s, %s a pass, %s%s, seed %d%n",
        plan.quorums(),
        plan.maxBlocks() > 1 ? "interleaved" : "one after another",
        SettingsText.length(settings),
        settings.rounds() == 1 ? "1 round" : settings.rounds() + " rounds",
        plan.hasBaseline() ? ", baseline without delay" : "",
        settings.seed());
  }

  /** Saves what passes that are still running have measured. */
  public void save(List<PassOutcome> outcomes) throws CommandException {
    outcomes.forEach(results::put);
    directory.write(sweep(false, List.of(), null));
  }

  /** Adds passes that have ended, or were cut short. */
  public void add(List<PassOutcome> outcomes) throws CommandException {
    save(outcomes);
    for (PassOutcome outcome :
        outcomes.stream().sorted(Comparator.comparingLong(PassOutcome::startedMillis)).toList()) {
      for (Sweep.Operation operation : Sweep.Operation.values()) {
        if (!outcome.of(operation).isEmpty()) {
          directory.write(outcome, operation, results.total(outcome.pass(), operation));
        }
      }
    }
  }

  /**
   * Prints the table and the proof, and writes the files.
   *
   * @param cutShort why the sweep ended early, or null if it did not
   * @param staleness the staleness results; empty if not measured
   * @param failures one line for each part of the sweep in which requests failed
   */
  public Sweep end(
      @Nullable String cutShort,
      Sweep.@Nullable Proof proof,
      List<Staleness> staleness,
      List<String> failures)
      throws CommandException {
    Sweep sweep = sweep(cutShort == null, staleness, proof);
    if (output.isBrief()) {
      endBriefly(sweep, cutShort, failures);
      return sweep;
    }
    out.println();
    if (sweep.audit() != null) {
      sweep.audit().lines(true).forEach(out::println);
      out.println();
    }
    for (List<String> table :
        List.of(
            Stream.concat(BriefSummary.conclusions(sweep).stream(), Overlaps.lines(sweep).stream())
                .toList(),
            sweep.hasOnlyVerdicts() ? List.<String>of() : ResultTable.lines(sweep),
            predictionBasis(sweep.settings().topology()),
            ResidualTable.lines(sweep),
            ZoneTable.lines(sweep),
            StalenessTable.lines(sweep),
            ReorderingTable.lines(sweep))) {
      table.forEach(out::println);
      if (!table.isEmpty()) {
        out.println();
      }
    }
    CompletionTable.lines(sweep).forEach(out::println);
    failures.forEach(line -> out.println("not confirmed: " + line));
    if (cutShort != null) {
      out.println("incomplete: " + cutShort);
    }
    if (sweep.audit() == null && proof != null) {
      print(proof);
    }
    directory.writeReport(sweep);
    directory.picture().ifPresent(picture -> out.println("chart: " + picture));
    out.println("results in " + directory);
    return sweep;
  }

  /** The bar stays while the files are written. The results are printed even if that fails. */
  private void endBriefly(Sweep sweep, @Nullable String cutShort, List<String> failures)
      throws CommandException {
    try {
      directory.writeReport(sweep);
    } finally {
      output.close();
      BriefSummary.lines(sweep, cutShort, failures, output.columns()).forEach(output::printWrapped);
    }
    directory.picture().ifPresent(picture -> output.print("chart: " + picture));
    output.print("report: " + directory.page());
  }

  private List<String> predictionBasis(Topology topology) {
    if (target.describe().lacksRoundTrips()) {
      return List.of(
          "predictions ignore the network: the leader does not report every link's round trip");
    }
    return topology.hasRealDelay()
        ? List.of(
            "network round trips " + topology.describeRoundTrips(),
            "predicted from " + topology.predictionBasis())
        : List.of();
  }

  private void print(Sweep.Proof proof) {
    out.printf(
        Locale.ROOT,
        "proof: %s; %d nodes, %d keys read from each and compared%s%n",
        proof.converged() ? "converged" : "NOT CONVERGED",
        proof.nodes(),
        proof.keys(),
        proof.digest() == null ? "" : ", digest " + proof.digest());
    proof.problems().forEach(problem -> out.println("  " + problem));
  }

  private Sweep sweep(boolean complete, List<Staleness> staleness, Sweep.@Nullable Proof proof) {
    List<Sweep.Result> all = results.results();
    SweepTarget.Findings findings = target.findings(complete);
    return new Sweep(
        startedAt,
        complete,
        command,
        SettingsText.of(plan, target),
        machine,
        all.stream().filter(result -> result.zones() == null).toList(),
        all.stream().filter(result -> result.zones() != null).toList(),
        results.ratios(),
        findings.completions(),
        findings.links(),
        staleness,
        findings.reordering(),
        mismatches.mismatches(),
        findings.audit(),
        proof);
  }
}
