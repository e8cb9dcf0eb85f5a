package io.quorate.loadgen.sweep;

import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.charts.summary.Headline;
import io.quorate.charts.summary.ResidualTable;
import io.quorate.charts.summary.StalenessTable;
import io.quorate.loadgen.client.CommandException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports one sweep on the terminal and in files. Every pass rewrites the sweep's file, which is
 * marked as incomplete until the end, so the results survive if our process is killed.
 */
public final class SweepReport {
  private final PrintStream out;
  private final SweepDirectory directory;
  private final List<String> command;
  private final Sweep.Settings settings;
  private final Sweep.Machine machine;
  private final SweepResults results;
  private final String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  private final CompletionTracker completers;

  /**
   * @param command the command line
   * @param completers what the leader reports of the measured writes
   */
  public SweepReport(
      PrintStream out,
      SweepDirectory directory,
      List<String> command,
      Sweep.Settings settings,
      Sweep.Machine machine,
      SweepResults results,
      CompletionTracker completers) {
    this.out = out;
    this.directory = directory;
    this.command = command;
    this.settings = settings;
    this.machine = machine;
    this.results = results;
    this.completers = completers;
  }

  /** Prints what is about to be measured. */
  public void printHeader(Set<Integer> quorums, boolean baseline) {
    out.printf(
        Locale.ROOT,
        "leader %s, %d followers, injected delay %s to %s ms%n",
        settings.leader(),
        settings.followers(),
        settings.minDelayMs(),
        settings.maxDelayMs());
    SettingsText.load(settings).forEach(out::println);
    out.printf(
        Locale.ROOT,
        "write quorums %s, %s a pass, %s%s, seed %d%n",
        quorums,
        SettingsText.length(settings),
        settings.rounds() == 1 ? "1 round" : settings.rounds() + " rounds",
        baseline ? ", baseline without delay" : "",
        settings.seed());
  }

  /** Adds a pass that has ended, or was cut short. */
  public void add(PassOutcome outcome) throws CommandException {
    for (SweepResults.Merged changed : results.add(outcome)) {
      directory.write(changed, outcome);
    }
    directory.write(sweep(false, List.of(), null));
  }

  /**
   * Prints the table and the proof, and writes the files.
   *
   * @param cutShort why the sweep ended early, or null if it did not
   * @param staleness the staleness results; empty if not measured
   * @param failures one line for each part of the sweep in which requests failed
   */
  public void end(
      @Nullable String cutShort,
      Sweep.@Nullable Proof proof,
      List<Staleness> staleness,
      List<String> failures)
      throws CommandException {
    Sweep sweep = sweep(cutShort == null, staleness, proof);
    out.println();
    ResultTable.lines(sweep).forEach(out::println);
    out.println();
    List<String> residuals = ResidualTable.lines(sweep);
    residuals.forEach(out::println);
    if (!residuals.isEmpty()) {
      out.println();
    }
    List<String> stale = StalenessTable.lines(sweep);
    stale.forEach(out::println);
    if (!stale.isEmpty()) {
      out.println();
    }
    CompletionTable.lines(sweep).forEach(out::println);
    failures.forEach(line -> out.println("not confirmed: " + line));
    if (cutShort != null) {
      out.println("incomplete: " + cutShort);
    }
    if (proof != null) {
      print(proof);
    }
    directory.writeReport(sweep);
    out.println("results in " + directory);
    Headline.of(sweep).lines().forEach(out::println);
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
    return new Sweep(
        startedAt,
        complete,
        command,
        settings,
        machine,
        results.results(),
        completers.completions(),
        completers.links(),
        staleness,
        proof);
  }
}
