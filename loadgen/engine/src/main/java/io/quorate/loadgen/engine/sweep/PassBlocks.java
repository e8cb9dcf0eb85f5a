package io.quorate.loadgen.engine.sweep;

import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.Recording;
import io.quorate.loadgen.engine.load.ResumableSchedule;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.progress.RunLine;
import io.quorate.loadgen.engine.sweep.report.PassOutcome;
import io.quorate.loadgen.engine.sweep.statistics.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Collects the blocks of one pass. */
final class PassBlocks {

  /** The share of an open loop's requests that may fail while it still reaches its rate. */
  private static final double MAX_FAILED_SHARE = 0.01;

  private final Pass pass;
  private final int planned;
  private final @Nullable ResumableSchedule schedule;

  /** All blocks record into this. */
  private final PassRecording recording = new PassRecording();

  private final List<Block> writes = new ArrayList<>();
  private final List<Block> reads = new ArrayList<>();

  /** The latencies of the blocks that have ended. */
  private final Histogram earlierWrites = new Histogram(Recording.SIGNIFICANT_DIGITS);

  private final Histogram earlierReads = new Histogram(Recording.SIGNIFICANT_DIGITS);
  private double seconds;
  private int blocksAtRate;
  private long startedMillis;
  private @Nullable String cutShort;

  PassBlocks(Pass pass, int planned, @Nullable ResumableSchedule schedule) {
    this.pass = pass;
    this.planned = planned;
    this.schedule = schedule;
  }

  Pass pass() {
    return pass;
  }

  /** Null for a closed loop. */
  @Nullable ResumableSchedule schedule() {
    return schedule;
  }

  PassRecording recording() {
    return recording;
  }

  /** Why a block ended early, after which the pass gets no more; null if none did. */
  @Nullable String cutShort() {
    return cutShort;
  }

  /** Closes a block: it has everything that was recorded since the previous one. */
  void endBlock(RunResult result) {
    if (writes.isEmpty()) {
      startedMillis = System.currentTimeMillis() - Math.round(result.seconds() * 1e3);
    }
    writes.add(since(earlierWrites, recording.writes(), result.seconds()));
    reads.add(since(earlierReads, recording.reads(), result.seconds()));
    seconds += result.seconds();
    blocksAtRate += Boolean.TRUE.equals(result.rateReached()) ? 1 : 0;
    cutShort = result.cutShort();
  }

  /** What the recording has beyond {@code earlier}, to which it is then added. */
  private static Block since(Histogram earlier, Recording recording, double seconds) {
    Histogram added = recording.histogram().copy();
    added.subtract(earlier);
    earlier.add(added);
    return new Block(added, seconds);
  }

  List<Block> writes() {
    return List.copyOf(writes);
  }

  boolean isEmpty() {
    return recording.count() + recording.failed() == 0;
  }

  /** Ends the pass without a further block. */
  void cancel(String reason) {
    cutShort = reason;
  }

  /**
   * An overload shows in every block, a stall of the machine in one. So most blocks must have kept
   * the schedule.
   */
  private @Nullable Boolean rateReached() {
    return pass.isOpen()
        ? (Boolean)
            (cutShort == null
                && 2 * blocksAtRate > writes.size()
                && recording.failed()
                    <= MAX_FAILED_SHARE * (recording.count() + recording.failed()))
        : null;
  }

  PassOutcome outcome() {
    return new PassOutcome(
        pass,
        new PassOutcome.Measured(List.copyOf(writes), recording.writes().failed()),
        new PassOutcome.Measured(List.copyOf(reads), recording.reads().failed()),
        new Block(recording.late().histogram(), seconds),
        rateReached(),
        cutShort == null && writes.size() >= planned,
        startedMillis);
  }

  /** The result in one line. */
  String describe(int rounds, Quota quota) {
    String round = rounds == 1 ? "" : " " + pass.round() + "/" + rounds;
    long ended = recording.writes().ended();
    String done =
        quota.isCounted()
            ? String.format(Locale.ROOT, "%,d of %,d", ended, Math.max(ended, quota.writes()))
            : String.format(Locale.ROOT, "%.0f of %.0f s", seconds, quota.nanos() / 1e9);
    return RunLine.of(pass.label() + round, done + "  ", recording, seconds)
        + (Boolean.FALSE.equals(rateReached()) ? "  RATE NOT REACHED" : "")
        + (cutShort == null ? "" : "  cut short: " + cutShort);
  }
}
