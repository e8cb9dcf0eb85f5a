package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CountersTest {
  private static final String PERF =
      """
      2310,,raw_syscalls:sys_enter,51228114,100.00,,
      412,,context-switches,51228114,100.00,,
      """;

  @Test
  void bothEventsOfPerfAreRead() throws CommandException {
    assertThat(KernelCounters.parse(PERF)).isEqualTo(new KernelCounters.Counts(2310, 412));
  }

  @Test
  void eventThatWasNotCountedInTheKernelIsNoFigure() {
    assertThatThrownBy(() -> KernelCounters.parse(PERF.replace("2310", "<not supported>")))
        .hasMessageContaining("no raw_syscalls:sys_enter");
    assertThatThrownBy(() -> KernelCounters.parse(PERF.replace("switches", "switches:u")))
        .hasMessageContaining("no context-switches");
  }

  @Test
  void newThreadAddsItsBytesAndEndedThreadSubtractsNone() {
    AllocatedBytes before = new AllocatedBytes(Map.of(1L, 100L, 2L, 5_000L));
    AllocatedBytes after = new AllocatedBytes(Map.of(1L, 130L, 3L, 7L));

    assertThat(after.since(before)).isEqualTo(37);
  }
}
