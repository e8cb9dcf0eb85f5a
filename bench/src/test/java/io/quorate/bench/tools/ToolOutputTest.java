package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Reads what tools really printed; see the files beside this class. */
final class ToolOutputTest {
  private static final String GARBAGE = "no such\nthing\tas this";

  @Test
  void wrkOutputContainsTheRate() throws Exception {
    assertThat(WrkOutput.perSecond(sample("wrk.txt"))).isEqualTo(9_382.77);
  }

  @Test
  void wrkRunWithErrorsIsNoMeasurement() throws Exception {
    String refused = sample("wrk.txt") + "  Non-2xx or 3xx responses: 17\n";
    assertOneLine(() -> WrkOutput.perSecond(refused), "17 of");
    String cut = sample("wrk.txt") + "  Socket errors: connect 0, read 3, write 0, timeout 0\n";
    assertOneLine(() -> WrkOutput.perSecond(cut), "read 3");
  }

  @Test
  void wrkRunWithoutResponsesIsNoMeasurement() throws Exception {
    String silent = sample("wrk.txt").replaceAll("\\d+ requests in ", "0 requests in ");
    assertOneLine(() -> WrkOutput.perSecond(silent), "not one request");
  }

  @Test
  void jcmdOutputContainsTheLiveBytes() throws Exception {
    assertThat(ClassHistogram.liveBytes(sample("jcmd.txt"))).isEqualTo(4_037_776);
  }

  @Test
  void cpuTimeIsReadDespiteSpacesAndParenthesesInTheName() throws Exception {
    String stat = "8227 (odd) (name) R 8215 8215 23436 0 -1 4194304 102 0 0 0 150 20 25 5 20 0 1";
    assertThat(ProcFile.cpuSeconds(stat)).isEqualTo(2.0);
  }

  @Test
  void residentMemoryIsReadFromProc() throws Exception {
    String status = "VmHWM:\t    9999 kB\nVmRSS:\t    2000 kB\nRssAnon:\t 1 kB\n";
    assertThat(ProcFile.residentMegabytes(status)).isEqualTo(2.048);
  }

  @Test
  void errorForUnreadableOutputNamesTheToolInOneLine() {
    assertOneLine(() -> WrkOutput.perSecond(GARBAGE), "wrk: no Requests/sec");
    assertOneLine(() -> ClassHistogram.liveBytes(GARBAGE), "jcmd: no total");
    assertOneLine(() -> ProcFile.cpuSeconds(GARBAGE), "/proc/pid/stat: no times");
    assertOneLine(() -> ProcFile.cpuSeconds("1 (sh) S 1"), "/proc/pid/stat: no times");
    assertOneLine(() -> ProcFile.residentMegabytes(GARBAGE), "/proc/pid/status: no VmRSS");
    assertOneLine(() -> WrkOutput.perSecond(""), "nothing");
    assertOneLine(() -> WrkOutput.perSecond("x".repeat(10_000)), "xxx...");
  }

  private static void assertOneLine(ThrowingCallable reading, String part) {
    assertThatThrownBy(reading)
        .isInstanceOf(CommandException.class)
        .extracting(refused -> ((CommandException) refused).line())
        .asString()
        .contains(part)
        .doesNotContain("\n")
        .hasSizeLessThan(300);
  }

  private static String sample(String name) throws IOException {
    try (InputStream file = ToolOutputTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
