package io.quorate.bench.rows;

import io.quorate.bench.results.OperationCost;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.AllocatedBytes;
import io.quorate.bench.tools.KernelCounters;
import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Counts what one process does during a turn. A counter that fails is skipped with its reason. */
final class CostMeter implements AutoCloseable {
  /** A process to observe. Only a JVM reports its allocations. */
  record Subject(String name, long pid, boolean isJvm) {}

  private interface Reading<T> {
    T take() throws CommandException;
  }

  private final StringJoiner skipped = new StringJoiner("; ");
  private final Subject subject;
  private final Path scratch;
  private final @Nullable AllocatedBytes before;
  private final @Nullable KernelCounters kernel;

  /** Starts to count. */
  CostMeter(Subject subject, Path scratch) {
    this.subject = subject;
    this.scratch = scratch;
    before = subject.isJvm() ? orSkip(() -> AllocatedBytes.of(subject.pid(), scratch)) : null;
    kernel = orSkip(() -> KernelCounters.start(subject.pid()));
  }

  OperationCost stop(Row row, String system, double operations) {
    KernelCounters.Counts counts = kernel == null ? null : orSkip(kernel::stop);
    AllocatedBytes earlier = before;
    Long bytes =
        earlier == null
            ? null
            : orSkip(() -> AllocatedBytes.of(subject.pid(), scratch).since(earlier));
    return new OperationCost(
        row.id(),
        system,
        subject.name(),
        counts == null ? null : counts.systemCalls() / operations,
        counts == null ? null : counts.threadSwitches() / operations,
        bytes == null ? null : bytes / operations,
        skipped.toString());
  }

  private <T> @Nullable T orSkip(Reading<T> reading) {
    try {
      return reading.take();
    } catch (CommandException unavailable) {
      skipped.add(unavailable.line());
      return null;
    }
  }

  @Override
  public void close() {
    if (kernel != null) {
      kernel.close();
    }
  }
}
