package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.ItemDigests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.state.NodeState;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.FaultyStorage;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.NoSpaceException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Raises the format of a directory whose disk has no space for a new file. */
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

  private static Log open(FaultyStorage storage) throws Exception {
    Log log = new Log(DataDirectory.open(storage, 1, 5), SETTINGS, () -> 0, LISTENER);
    log.replay(new NodeState(1 << 20).replay(), new ReadProgress());
    log.drain();
    return log;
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
    Log log = open(storage);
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
  void everyUpgradeSucceedsAndBlocksNoRecord(Seal seal) throws Exception {
    var members = new Membership(List.of("http://a:1", "http://b:1"), 0, 1, 5, 9).atEpoch(8);
    var policy = new QuorumPolicy(3, 4, 1, QuorumPolicy.Mode.LOWERED, true);
    var fingerprint = new Receipt.Fingerprint(1, 2);
    var digests = new ItemDigests(ItemDigests.ALL_KEYS, new int[] {7});
    var ofList = new Receipt(SEQUENCE, fingerprint.asList(1), 1, 0, List.of(), List.of(), digests);
    List<Consumer<Log>> records =
        List.of(
            log -> log.membership(members),
            log -> log.membership(members.with(policy)),
            log -> log.stored(withReceipt(1, new Receipt(SEQUENCE, fingerprint, 1, 0))),
            log -> log.stored(put(2, Attributes.expiring(1, 7, 10_000))),
            log -> log.stored(withReceipt(3, ofList)));
    var disk = new MemoryStorage(1);
    Log log = openAndFill(disk, seal);

    int format = 5;
    for (Consumer<Log> record : records) {
      record.accept(log);
      log.drain();
      assertThat(log.persisted()).as("needs format %d", format).isEqualTo(log.position());
      assertThat(formatOf(disk)).isEqualTo(format++);
      assertThat(disk.bytes(DataDirectory.IDENTITY)).as("as release 1.3 expects").hasSize(44);
    }
    if (seal == Seal.EMPTY) {
      assertThat(disk.bytes(LogSeal.FILE)).as("has no block to write to").isEmpty();
    }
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
    for (int seed = 0; seed < 2_000; seed++) {
      var disk = new MemoryStorage(seed);
      Log log = openAndFill(disk, seal);
      log.stored(put(1, Attributes.expiring(1, 7, 10_000)));
      disk.crashAfter(seed % 10);
      assertThatThrownBy(() -> drainAndClose(log)).isInstanceOf(MemoryStorage.SimulatedCrash.class);
      disk.crash();
      byte[] found = disk.bytes(DataDirectory.IDENTITY);

      var state = new NodeState(1 << 20);
      var directory = DataDirectory.open(disk, 1, 6);
      new Log(directory, SETTINGS, () -> 0, LISTENER).replay(state.replay(), new ReadProgress());

      assertThat(directory.incarnation()).as("seed %d", seed).isEqualTo(5);
      assertThat(formatOf(disk)).as("seed %d", seed).isIn(state.isEmpty() ? 3 : 8, 8);
      torn +=
          ByteBuffer.wrap(found).equals(ByteBuffer.wrap(disk.bytes(DataDirectory.IDENTITY)))
              ? 0
              : 1;
    }
    assertThat(torn).as("files that the copy has repaired").isPositive();
  }

  private static void drainAndClose(Log log) throws IOException {
    log.drain();
    log.close();
  }

  @ParameterizedTest
  @EnumSource
  void copyHidesNoLaterDamage(Seal seal) throws Exception {
    var disk = new MemoryStorage(1);
    Log log = openAndFill(disk, seal);
    log.stored(put(1, Attributes.expiring(1, 7, 10_000)));
    drainAndClose(log);

    byte[] damaged = disk.bytes(DataDirectory.IDENTITY);
    damaged[20] ^= 1;
    disk.replace(DataDirectory.IDENTITY, damaged);

    assertThatThrownBy(() -> DataDirectory.open(disk, 1, 6))
        .isInstanceOf(CorruptionException.class);
  }
}
