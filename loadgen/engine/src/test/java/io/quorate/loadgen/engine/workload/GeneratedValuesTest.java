package io.quorate.loadgen.engine.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class GeneratedValuesTest {

  private static boolean areGenerated(List<byte[]> values) {
    GeneratedValues generated = new GeneratedValues();
    return values.stream().allMatch(generated::add) && generated.areAllProven();
  }

  @Test
  void valuesOfAnySeedAreRecognised() {
    long seed = System.nanoTime();
    for (int[] lengths : new int[][] {{64, 64}, {16, 16}, {16, 1024}}) {
      Workload workload = new Workload(seed, KeyChooser.uniform(10), lengths[0], lengths[1], 0);

      assertThat(areGenerated(IntStream.range(0, 200).mapToObj(workload::value).toList()))
          .as("seed %d", seed)
          .isTrue();
    }
  }

  @Test
  void usersValuesAreNotMistakenForGeneratedOnes() {
    byte[] altered = Workload.uniform(1, 1, 64).value(3);
    altered[63] ^= 1;
    byte[] counters = ByteBuffer.allocate(16).putLong(1).putLong(2).array();

    for (byte[] value :
        List.of(
            altered,
            counters,
            new byte[0],
            new byte[8],
            new byte[64],
            "a text that is long enough to be examined".getBytes(StandardCharsets.UTF_8))) {
      assertThat(areGenerated(List.of(value, value))).as(Arrays.toString(value)).isFalse();
    }
  }
}
