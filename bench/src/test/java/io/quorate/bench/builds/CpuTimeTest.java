package io.quorate.bench.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class CpuTimeTest {

  @Test
  void earlierTimeOfACompilerThatHasEndedIsNotCounted() {
    CpuTime before = new CpuTime(100, Map.of("stays", 20.0, "ends", 30.0));
    CpuTime after = new CpuTime(110, Map.of("stays", 22.0, "starts", 1.0));

    assertThat(after.compilerSecondsSince(before)).isEqualTo(3);
    assertThat(after.otherSecondsSince(before)).isEqualTo(7);
  }
}
