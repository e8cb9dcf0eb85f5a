package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.charts.json.Json;
import io.quorate.command.LoopbackPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that takes its quorum only at start-up, and runs in the foreground below a shell. */
@Tag("slow")
final class TargetRestartTest {
  @Test
  void storeIsStartedForEachQuorumAndStoppedAtTheEnd(@TempDir Path directory) throws Exception {
    // While the store is down, another test's socket could take an ephemeral port.
    List<Integer> ports =
        Stream.generate(LoopbackPort::next).limit(LabStore.FOLLOWERS + 1L).toList();
    String file = LabStore.targetFile(ports, 1);
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "\"$@\"; true",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LabStore.class.getName(),
                "{w}"));
    ports.forEach(port -> command.add(port.toString()));
    TargetSweep sweep =
        TargetSweep.run(
            directory,
            file.replace("quorum.request", "#") + "quorum.server = " + Json.compact(command),
            "-w=1,5");
    assertThat(sweep.results().resolve("sweep.json")).as(sweep.printed()).exists();
    assertThat(sweep.findings()).as(sweep.printed()).endsWith(" converged").doesNotStartWith("1");
    assertThat(sweep.printed()).contains("LabStore 1 ", "LabStore 5 ");
    assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), ports.get(0)).close())
        .isInstanceOf(IOException.class);
  }
}
