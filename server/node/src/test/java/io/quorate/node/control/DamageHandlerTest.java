package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.Fsync;
import io.quorate.log.LogProcess;
import io.quorate.log.LogSettings;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Verify;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.FileSystemStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For which peers a node gives up its damaged files. */
final class DamageHandlerTest {

  @TempDir Path directory;

  /** The cluster has the ID c1, and the log names the leaderships a1 and a5. */
  @BeforeEach
  void writeDirectory() throws Exception {
    DataDirectory data = DataDirectory.open(directory, 1, 7);
    data.storeCluster(new ClusterIdentity(0xc1, 0, null, 0));
    data.storeFailover(true);
    var process = new LogProcess(data, new LogSettings(Fsync.ALWAYS, 2048, 100_000), () -> 0);
    process.replay();
    var ancestor = new EpochState.Ancestor(new Leadership(1, 0xa1), 0);
    process.log.entered(
        new EpochState(new Leadership(5, 0xa5), 0, false, false, List.of(ancestor)));
    process.close();
  }

  private byte[] damage(String file, int offset) throws Exception {
    byte[] bytes = Files.readAllBytes(directory.resolve(file));
    bytes[offset] ^= 8;
    Files.write(directory.resolve(file), bytes);
    return bytes;
  }

  private boolean setsAsideFor(String header) throws Exception {
    CorruptionException damage =
        assertThrows(
            CorruptionException.class, () -> Verify.directory(FileSystemStorage.of(directory)));
    ClusterHeader sender = ClusterHeader.parse(header).orElseThrow();
    return new DamageHandler(1, listener -> listener.accept(sender)).trySetAside(directory, damage);
  }

  @ParameterizedTest
  @CsvSource({
    "segment-0000000001, 3",
    "segment-0000000001, 70",
    "identity, 11",
    "identity, 15",
    "cluster, 2",
    "cluster, 20"
  })
  void filesAreSetAsideOnlyForAServingLeaderOfTheSameCluster(String file, int offset)
      throws Exception {
    byte[] damaged = damage(file, offset);
    assertThat(setsAsideFor("c2;entered=5;serving=1")).isFalse();
    assertThat(setsAsideFor("c1;entered=5")).isFalse();
    assertThat(directory.resolve(file)).hasBinaryContent(damaged);

    assertThat(setsAsideFor("c1;entered=5;serving=1")).isTrue();

    assertThat(directory.resolve("damaged-1").resolve(file)).hasBinaryContent(damaged);
    try (DataDirectory empty = DataDirectory.open(directory, 1, 8)) {
      assertThat(empty.incarnation()).isEqualTo(8);
    }
  }

  @Test
  void logIdentifiesTheClusterIfNothingIsLeftOfItsFile() throws Exception {
    Files.write(directory.resolve("cluster"), new byte[0]);
    assertThat(setsAsideFor("c2;entered=5;serving=1")).isFalse();
    assertThat(setsAsideFor("a1;entered=4;serving=1")).isFalse();
    assertThat(setsAsideFor("a1;entered=6;serving=1")).isTrue();
  }

  @Test
  void missingIdentityIsDamage() throws Exception {
    Files.delete(directory.resolve("identity"));
    assertThat(setsAsideFor("c1;entered=5;serving=1")).isTrue();
  }

  @Test
  void damagedFailoverModeIsUnknownRatherThanManual() throws Exception {
    damage("failover", 2);
    try (DataDirectory data = DataDirectory.open(directory, 1, 7)) {
      assertThat(data.automaticFailover()).isNull();
    }
  }
}
