package io.quorate.bench.builds;

import io.quorate.bench.tools.ProcFile;
import io.quorate.command.CommandException;
import java.util.Map;

/**
 * The CPU time that a JVM has used so far.
 *
 * @param totalSeconds of all threads, including those that have ended
 * @param compilerSeconds of each JIT compiler's thread, by its ID
 */
record CpuTime(double totalSeconds, Map<String, Double> compilerSeconds) {

  static CpuTime of(long pid) throws CommandException {
    return new CpuTime(ProcFile.cpuSeconds(pid), ProcFile.compilerSecondsByThread(pid));
  }

  /** Compares each thread with itself, because a JVM with many cores ends idle compilers. */
  double compilerSecondsSince(CpuTime before) {
    return compilerSeconds.entrySet().stream()
        .mapToDouble(now -> now.getValue() - before.compilerSeconds.getOrDefault(now.getKey(), 0.0))
        .sum();
  }

  double otherSecondsSince(CpuTime before) {
    return totalSeconds - before.totalSeconds - compilerSecondsSince(before);
  }
}
