package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.statistics.Block;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the blocks of one pass have measured.
 *
 * @param late how late the generator itself sent
 * @param rateReached null for a closed loop
 * @param complete whether all blocks ran to their end
 * @param startedMillis when the first block began, by the wall clock
 */
public record PassOutcome(
    Pass pass,
    Measured writes,
    Measured reads,
    Block late,
    @Nullable Boolean rateReached,
    boolean complete,
    long startedMillis) {

  /** The requests of one operation. */
  public record Measured(List<Block> blocks, long errors) {

    boolean isEmpty() {
      return errors == 0 && blocks.stream().allMatch(block -> block.count() == 0);
    }

    double seconds() {
      return blocks.stream().mapToDouble(Block::seconds).sum();
    }
  }

  Measured of(Sweep.Operation operation) {
    return operation == Sweep.Operation.WRITE ? writes : reads;
  }
}
