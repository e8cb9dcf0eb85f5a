package io.quorate.loadgen.engine.sweep.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.Sweep;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.json.Json;
import io.quorate.charts.report.FailureReport;
import io.quorate.charts.report.Report;
import io.quorate.command.CommandException;
import io.quorate.command.FileProblem;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.engine.sweep.statistics.Block;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * The files of one sweep: what {@link Report} writes, an {@code .hgrm} for each result, one {@code
 * .hlog} of all.
 */
public final class SweepDirectory implements AutoCloseable {
  private static final String FLAG = "--out";
  private static final String LOG = "sweep.hlog";
  private static final double NANOS_PER_MILLISECOND = 1e6;
  private static final int TICKS_PER_HALF_DISTANCE = 5;

  private final Path path;
  private final HistogramLog log;

  /** For a directory that the caller has prepared. */
  public SweepDirectory(Path path) {
    this.path = path;
    log = new HistogramLog(path.resolve(LOG));
  }

  /** The file name of a result's percentiles. */
  static String histogramFile(String result) {
    return result + ".hgrm";
  }

  /**
   * The directory at {@code path}, which need not exist yet: {@link #create} creates it.
   *
   * @throws CommandException as bad input when it is not empty: the files of two sweeps must not
   *     mix
   */
  public static SweepDirectory at(Path path) throws CommandException {
    if (!Files.isDirectory(path)) {
      return new SweepDirectory(path);
    }
    try (Stream<Path> files = Files.list(path)) {
      // After a failed trial, the corrected target file can be run with the same directory.
      boolean failed = Files.exists(path.resolve(FailureReport.REASON));
      if (files.allMatch(
          file -> failed && (file.endsWith(FailureReport.REASON) || file.endsWith(Report.PAGE)))) {
        return new SweepDirectory(path);
      }
    } catch (IOException failed) {
      throw CommandException.flag(
          FLAG, path.toString(), "a directory that can be read: " + FileProblem.describe(failed));
    }
    boolean earlier = Files.exists(path.resolve(SweepFile.NAME));
    throw CommandException.flag(
        FLAG,
        path.toString(),
        "a new or empty directory; this one holds "
            + (earlier ? "an earlier sweep" : "other files"));
  }

  /**
   * Creates the directory if it is missing.
   *
   * @throws CommandException as bad input when it cannot be created
   */
  public void create() throws CommandException {
    try {
      SavedFile.createDirectories(path);
      Files.deleteIfExists(page());
      Files.deleteIfExists(path.resolve(FailureReport.REASON));
    } catch (IOException failed) {
      throw CommandException.flag(
          FLAG,
          path.toString(),
          "a directory that can be created: " + FileProblem.describe(failed));
    }
  }

  Path page() {
    return path.resolve(Report.PAGE);
  }

  /** The picture to hand in; empty if the sweep has measured no write. */
  Optional<Path> picture() {
    return Optional.of(path.resolve(Report.COST_PNG)).filter(Files::exists);
  }

  /** The output of a target file's commands. */
  public Path commandLog() {
    return path.resolve("commands.log");
  }

  public Path nodeLogs() {
    return path.resolve("nodes");
  }

  /** Adds a round of a result to the log, and writes the percentiles of all its rounds. */
  void write(PassOutcome round, Sweep.Operation operation, Histogram total)
      throws CommandException {
    String name = SweepResults.name(round.pass(), operation);
    PassOutcome.Measured measured = round.of(operation);
    Path file = path.resolve(histogramFile(name));
    var percentiles = new ByteArrayOutputStream();
    try (PrintStream out = new PrintStream(percentiles, false, StandardCharsets.UTF_8)) {
      total.outputPercentileDistribution(out, TICKS_PER_HALF_DISTANCE, NANOS_PER_MILLISECOND);
      log.add(name, Block.merge(measured.blocks()), round.startedMillis(), measured.seconds());
      SavedFile.write(file, percentiles.toByteArray());
    } catch (IOException failed) {
      throw cannotWrite(file, failed);
    }
  }

  /** Writes only the sweep's own file, and replaces the one before. */
  void write(Sweep sweep) throws CommandException {
    Path file = path.resolve(SweepFile.NAME);
    try {
      SweepFile.write(sweep, file);
    } catch (IOException failed) {
      throw cannotWrite(file, failed);
    }
  }

  /** Writes all files about a sweep that has ended. */
  void writeReport(Sweep sweep) throws CommandException {
    try {
      Report.write(sweep, path);
    } catch (IOException failed) {
      throw cannotWrite(path, failed);
    }
  }

  /** The saved results on one line, with this directory's path. */
  public String json() throws CommandException {
    Path file = path.resolve(SweepFile.NAME);
    try {
      ObjectNode sweep = Json.MAPPER.readValue(file.toFile(), ObjectNode.class);
      return Json.compact(sweep.put("directory", path.toString()));
    } catch (IOException failed) {
      throw CommandException.failed("cannot read " + file + ": " + FileProblem.describe(failed));
    }
  }

  @Override
  public void close() {
    log.close();
  }

  @Override
  public String toString() {
    return path.toString();
  }

  private static CommandException cannotWrite(Path file, IOException failed) {
    return CommandException.failed("cannot write " + file + ": " + FileProblem.describe(failed));
  }
}
