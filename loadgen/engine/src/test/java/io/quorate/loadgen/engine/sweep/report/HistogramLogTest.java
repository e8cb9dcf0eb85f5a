package io.quorate.loadgen.engine.sweep.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistogramLogTest {
  @Test
  void hdrHistogramReaderFindsATaggedEntryForEachResult(@TempDir Path directory)
      throws IOException {
    File file = directory.resolve("sweep.hlog").toFile();
    try (HistogramLog log = new HistogramLog(file.toPath())) {
      log.add("light-w1-write", histogram(1_000_000), 1_000_000_000_000L, 2.5);
      log.add("light-w2-write", histogram(2_000_000), 1_000_000_003_000L, 2);
      assertThat(entries(file)).as("before it is closed").hasSize(2);
    }
    List<Histogram> entries = entries(file);
    assertThat(entries)
        .extracting(Histogram::getTag)
        .containsExactly("light-w1-write", "light-w2-write");
    assertThat(entries.get(0)).isEqualTo(histogram(1_000_000));
    assertThat(entries.get(1).getTotalCount()).isEqualTo(1_000);
    assertThat(entries.get(1).getStartTimeStamp()).isEqualTo(1_000_000_003_000L);
    assertThat(entries.get(1).getEndTimeStamp()).isEqualTo(1_000_000_005_000L);
    assertThat(Files.readString(file.toPath())).contains("Tag=light-w2-write,3.000,2.000,2.0");
  }

  private static List<Histogram> entries(File file) throws FileNotFoundException {
    List<Histogram> entries = new ArrayList<>();
    try (HistogramLogReader reader = new HistogramLogReader(file)) {
      while (reader.hasNext()) {
        entries.add((Histogram) reader.nextIntervalHistogram());
      }
    }
    return entries;
  }

  private static Histogram histogram(long nanos) {
    Histogram histogram = new Histogram(3);
    histogram.recordValueWithCount(nanos, 1_000);
    return histogram;
  }
}
