package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.NodeState;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.FaultyStorage;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Raises the format of an earlier release's directory, even without space for a new file. */
final class FormatUpgradeTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 1 << 16, 1 << 20);
  private static final Sequence SEQUENCE = new Sequence(new ClientSlot(1, 2, 3), 4);

  private static final Log.Listener LISTENER =
      new Log.Listener() {
        @Override
        public void persisted(long position) {}

        @Override
        public void failed(IOException cause) {
          throw new UncheckedIOException(cause);
        }
      };

  private static Log open(Storage storage, NodeState state) throws Exception {
    Log log = new Log(DataDirectory.open(storage, 1, 5), SETTINGS, () -> 0, LISTENER);
    log.replay(state.replay(), new ReadProgress());
    log.drain();
    return log;
  }

  private static NodeState newState() {
    return new NodeState(1 << 20);
  }

  private static MemoryStorage directoryOf(int format, long seed) throws IOException {
    var disk = new MemoryStorage(seed);
    DataDirectory.writeIdentity(disk, new DirectoryIdentity(5, 1, 0, 0, format));
    return disk;
  }

  /** The state of the file {@code seal} when the disk fills. */
  enum Seal {
    PRESENT,
    DELETED,
    /** Created by a start on a full disk. */
    EMPTY
  }

  private static Log openAndFill(MemoryStorage disk, Seal seal) throws Exception {
    var storage = new FaultyStorage(disk);
    Log log = open(storage, newState());
    if (seal != Seal.PRESENT) {
      disk.delete(LogSeal.FILE);
      disk.fsyncDirectory();
    }
    if (seal == Seal.EMPTY) {
      disk.replace(LogSeal.FILE, new byte[0]);
    }
    storage.breakAt("create", new NoSpaceException("planted: no space"));
    return log;
  }

  private static int formatOf(MemoryStorage disk) {
    return ByteBuffer.wrap(disk.bytes(DataDirectory.IDENTITY)).getInt(8);
  }

  private static Mutation put(long version, Attributes attributes) {
    return new Mutation(Key.of("k"), new byte[1], 1, version, attributes);
  }

  private static Mutation withReceipt(long version, Receipt receipt) {
    return put(version, new Attributes(1, 0, false, 0, receipt, false));
  }

  @ParameterizedTest
  @EnumSource
  void formatIsRaisedOnAFullDisk(Seal seal) throws Exception {
    MemoryStorage disk = directoryOf(6, 1);
    openAndFill(disk, seal).migrate(newState());

    assertThat(formatOf(disk)).isEqualTo(DataDirectory.FORMAT);
    if (seal == Seal.EMPTY) {
      assertThat(disk.bytes(LogSeal.FILE)).as("has no block to write to").isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "5, 0", "6, 0", "7, 1", "8, 1", "9, 1"})
  void slotsOfAFormatWithoutSequencesStayDroppedAfterARestart(int format, int slots)
      throws Exception {
    MemoryStorage disk = directoryWithASlot(format, 1);
    for (int start = 0; start < 2; start++) {
      assertThat(startAndCrash(disk).store().clientSlots().size()).isEqualTo(slots);
      assertThat(formatOf(disk)).isEqualTo(DataDirectory.FORMAT);
    }
  }

  @Test
  void crashAtAnyStepOfTheMigrationBringsNoSlotBack() throws Exception {
    int crashes = 0;
    for (int seed = 0; seed < 200; seed++) {
      MemoryStorage disk = directoryWithASlot(6, seed);
      NodeState state = newState();
      Log log = open(disk, state);
      disk.crashAfter(seed % 20);
      try {
        log.migrate(state);
      } catch (MemoryStorage.SimulatedCrash expected) {
        crashes++;
      }
      disk.crash();

      assertThat(startAndCrash(disk).store().clientSlots().size()).as("seed %d", seed).isZero();
    }
    assertThat(crashes).isBetween(1, 199);
  }

  @Test
  void directoryThatWasReceivingASnapshotIsMigrated() throws Exception {
    MemoryStorage disk = directoryWithASlot(6, 1);
    Log log = open(disk, newState());
    var leadership = new Leadership(1, 9);
    var epoch = new EpochState(leadership, 0, false, false, List.of());
    log.installStarted(new SnapshotHead(leadership, 1, 7, 0, 0, epoch));
    log.drain();
    disk.crash();
    NodeState before = newState();
    open(disk, before);
    assertThat(before.incoming().isInProgress()).isTrue();
    disk.crash();

    for (int start = 0; start < 2; start++) {
      assertThat(startAndCrash(disk).store().clientSlots().size()).isZero();
      assertThat(formatOf(disk)).isEqualTo(DataDirectory.FORMAT);
    }
  }

  @Test
  void formatStaysWhileTheSlotsCannotBeRemoved() throws Exception {
    MemoryStorage disk = directoryWithASlot(6, 1);
    var full = new FaultyStorage(disk);
    NodeState state = newState();
    Log log = open(full, state);
    full.breakAt("create", new NoSpaceException("planted: no space"));

    assertThatThrownBy(() -> log.migrate(state)).isInstanceOf(NoSpaceException.class);
    assertThat(formatOf(disk)).isEqualTo(6);
  }

  private static MemoryStorage directoryWithASlot(int format, long seed) throws Exception {
    MemoryStorage disk = directoryOf(format, seed);
    Log log = open(disk, newState());
    log.stored(withReceipt(1, new Receipt(SEQUENCE, new Receipt.Fingerprint(1, 2), 1, 0)));
    log.drain();
    disk.crash();
    return disk;
  }

  /** Returns the state that the process has had. */
  private static NodeState startAndCrash(MemoryStorage disk) throws Exception {
    NodeState state = newState();
    open(disk, state).migrate(state);
    assertThat(state.store().keys()).isEqualTo(1);
    disk.crash();
    return state;
  }

  @ParameterizedTest
  @EnumSource
  void longerReadLeaseIsStored(Seal seal) throws Exception {
    var disk = new MemoryStorage(1);
    openAndFill(disk, seal);
    disk.kill();
    var full = new FaultyStorage(disk);
    full.breakAt("create", new NoSpaceException("planted: no space"));

    DataDirectory.open(full, 1, 6).storeReadLease(7);

    disk.crash();
    assertThat(DataDirectory.open(disk, 1, 6).readLeaseNanos()).isEqualTo(7);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void crashAtAnyStepLeavesTheOldIdentityOrTheNewOne(Seal seal) throws Exception {
    int torn = 0;
    int minSeeds = Integer.getInteger("quorate.logSeeds", 1_000);
    // About one seed in 600 tears the identity.
    for (int seed = 0; seed < minSeeds || (torn == 0 && seed < 10_000); seed++) {
      MemoryStorage disk = directoryOf(6, seed);
      Log log = openAndFill(disk, seal);
      disk.crashAfter(seed % 10);
      try {
        log.migrate(newState());
      } catch (MemoryStorage.SimulatedCrash expected) {
        // With some seeds, the migration ends before the crash.
      }
      disk.crash();
      byte[] found = disk.bytes(DataDirectory.IDENTITY);

      var state = new NodeState(1 << 20);
      var directory = DataDirectory.open(disk, 1, 6);
      new Log(directory, SETTINGS, () -> 0, LISTENER).replay(state.replay(), new ReadProgress());

      assertThat(directory.incarnation()).as("seed %d", seed).isEqualTo(5);
      assertThat(formatOf(disk)).as("seed %d", seed).isIn(6, DataDirectory.FORMAT);
      torn +=
          ByteBuffer.wrap(found).equals(ByteBuffer.wrap(disk.bytes(DataDirectory.IDENTITY)))
              ? 0
              : 1;
    }
    assertThat(torn).as("files that the copy has repaired").isPositive();
  }

  @ParameterizedTest
  @EnumSource
  void copyHidesNoLaterDamage(Seal seal) throws Exception {
    MemoryStorage disk = directoryOf(6, 1);
    Log log = openAndFill(disk, seal);
    log.migrate(newState());
    log.close();

    byte[] damaged = disk.bytes(DataDirectory.IDENTITY);
    damaged[20] ^= 1;
    disk.replace(DataDirectory.IDENTITY, damaged);

    assertThatThrownBy(() -> DataDirectory.open(disk, 1, 6))
        .isInstanceOf(CorruptionException.class);
  }
}
