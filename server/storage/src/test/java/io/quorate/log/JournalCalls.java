package io.quorate.log;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Journal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.data.Zoning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Makes random journal calls, as a node might. */
final class JournalCalls {

  private final Random random;
  private long epoch = 1;
  private boolean installing;

  JournalCalls(long seed) {
    this.random = new Random(seed);
  }

  /** Called after a start, so that an install in progress continues. */
  void started(boolean isInstalling) {
    installing = isInstalling;
  }

  /** A random mutation with this version. */
  Mutation mutation(long version) {
    Key key = Key.of("key" + random.nextInt(12));
    int kind = random.nextInt(10);
    byte[] value = kind < 2 ? null : new byte[kind < 8 ? 40 : random.nextInt(300)];
    if (value != null) {
      random.nextBytes(value);
    }
    return new Mutation(key, value, epoch, version, attributes(version));
  }

  private Attributes attributes(long version) {
    return switch (random.nextInt(8)) {
      case 0 -> new Attributes(1, 1 + version, false, 0, null, false);
      case 1 -> {
        Receipt.Fingerprint payload = new Receipt.Fingerprint(random.nextLong(), random.nextLong());
        yield new Attributes(
            1, 0, false, 0, new Receipt(new RequestId.Text("id"), payload, 1, version), false);
      }
      default -> Attributes.NONE;
    };
  }

  /** The mutations of a write, from this version on; seldom more than one. */
  List<Mutation> write(long version) {
    List<Mutation> write = new ArrayList<>();
    for (int more = random.nextInt(8) == 0 ? 3 : 0; more >= 0; more--) {
      write.add(mutation(version + write.size()));
    }
    return write;
  }

  /** A small call other than a mutation. */
  Consumer<Journal> other(long lastVersion) {
    return switch (random.nextInt(7)) {
      case 0 -> journal -> journal.skipped(lastVersion + 1);
      case 1 -> voted();
      case 2 -> journal -> journal.tombstonesCollected(lastVersion);
      case 3 -> entered(lastVersion);
      case 4 -> membership();
      default -> install(lastVersion);
    };
  }

  private Consumer<Journal> voted() {
    epoch++;
    Leadership leadership = new Leadership(epoch, random.nextLong());
    return journal -> journal.voted(leadership);
  }

  private Consumer<Journal> entered(long lastVersion) {
    EpochState epochState = epochState(lastVersion);
    return journal -> journal.entered(epochState);
  }

  private EpochState epochState(long base) {
    var before = new EpochState.Ancestor(new Leadership(epoch - 1, 7), base);
    return new EpochState(
        new Leadership(epoch, 5),
        base,
        random.nextBoolean(),
        random.nextBoolean(),
        List.of(before));
  }

  private Consumer<Journal> membership() {
    var first = new Membership(List.of("http://a:1", "http://b:2"), random.nextInt(2), 1, 5, 9);
    var zoned =
        first.self() == 0
            ? first
            : first.with(new Zoning(new ZoneSettings(1, "b"), Map.of("http://b:2", "b")));
    var membership = random.nextBoolean() ? zoned : zoned.with(changedConfig());
    return journal -> journal.membership(membership);
  }

  /** A configuration after a membership change. */
  private JointConfig changedConfig() {
    int learner = random.nextInt(3) - 1;
    return new JointConfig(
        epoch, random.nextInt(4), random.nextInt(4), learner, JointConfig.NO_NODE);
  }

  private Consumer<Journal> install(long lastVersion) {
    boolean begins = !installing || random.nextInt(4) == 0;
    boolean ends = installing && random.nextInt(3) == 0;
    if (begins) {
      installing = true;
      var leadership = new Leadership(epoch, 5);
      var head = new SnapshotHead(leadership, 1, lastVersion, 0, 0, epochState(lastVersion));
      return journal -> journal.installStarted(head);
    }
    if (ends) {
      installing = false;
      return Journal::installed;
    }
    int number = random.nextInt(9);
    if (number == 0) {
      return Journal::switchedToInPlace;
    }
    Mutation shown = new Mutation(Key.of("shown" + number), new byte[number], 1, lastVersion);
    return random.nextBoolean()
        ? journal -> journal.chunkReceived(number)
        : journal -> journal.snapshotMutation(shown);
  }
}
