package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BackgroundWorkTest {

  @Test
  void waitOutlastsABusyWindowAndOneInWhichAChildExits() throws Exception {
    Iterator<Integer> cpuMillis = List.of(1_000, 1_400, 1_400, 900, 900, 910).iterator();
    CommandContext context = new CommandContext(System.out, false, new StopSignal(), List.of());
    Path unused = Path.of("unused");

    try (HttpClient client = new HttpClient()) {
      Bench bench = new Bench(Plan.quick(1), client, context, unused, unused);
      BackgroundWork.awaitEnd(bench, () -> Duration.ofMillis(cpuMillis.next()));
    }

    assertThat(cpuMillis).isExhausted();
  }
}
