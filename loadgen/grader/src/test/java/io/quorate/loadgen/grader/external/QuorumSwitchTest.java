package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class QuorumSwitchTest {
  /** Runs while the file {@code hold} exists, and then writes the quorum. Sends no request. */
  private static final String TARGET =
      """
      leader = http://localhost:1
      followers = 5
      delay = 0-1 ms
      write = PUT /{key} {value}
      read = GET /{key}
      quorum.command = sh -c 'while [ -e hold ]; do sleep 0.1; done; touch set{w}'
      """;

  @Test
  @Timeout(60)
  void restartThatCtrlCInterruptsIsRepeatedAndMayOutliveTheSweep(@TempDir Path directory)
      throws Exception {
    TargetFile file = new TargetFile(Files.writeString(directory.resolve("target"), TARGET));
    StopSignal stop = new StopSignal();
    List<String> printed = new ArrayList<>();
    Duration limit = Duration.ofMillis(100);
    try (HttpClient http = new HttpClient();
        QuorumSwitch quorum =
            new QuorumSwitch(
                file,
                new StoreClient(http, file, limit, stop),
                new StoreCommands(directory.resolve("log"), limit, null, stop, printed::add))) {
      quorum.set(5);
      Files.move(directory.resolve("set5"), directory.resolve("hold"));
      stop.request();
      assertThatThrownBy(() -> quorum.set(4)).hasMessage(StopSignal.STOPPED);
      assertThat(quorum.current()).isEqualTo(5);
    }
    assertThat(printed).last().asString().contains("continues in the background");
    Files.delete(directory.resolve("hold"));
    while (!Files.exists(directory.resolve("set5"))) {
      Thread.sleep(10);
    }
  }
}
