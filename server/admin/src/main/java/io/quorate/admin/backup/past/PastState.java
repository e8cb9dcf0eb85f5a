package io.quorate.admin.backup.past;

import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.log.snapshot.SnapshotFile;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Some keys as they were at one revision. Its memory grows only with those keys. */
public final class PastState {

  private final Run run;
  private final Selection keys;
  private final boolean complete;

  /** The last write of each key. A complete state omits deletes. */
  private final Map<Key, Mutation> entries = new HashMap<>();

  /** The selected keys to which some key was attached. */
  private final Set<Key> leases = new HashSet<>();

  /** Receives the writes of the selected keys, oldest first. */
  private Consumer<Mutation> sink = this::keep;

  private Revision revision;
  private String description = "";
  private SnapshotFile.@Nullable Head baseHead;

  private PastState(Target target, Selection keys) {
    this.run = target.run();
    this.keys = keys;
    this.revision = target.revision();
    this.complete = run.firstComplete() != null;
  }

  /** The state of all selected keys. */
  public static PastState load(Timeline timeline, Moment moment, Selection keys, Progress progress)
      throws CommandException, IOException, InterruptedException {
    return load(timeline, moment, keys, progress, /* partial= */ false, null);
  }

  /**
   * As {@link #load}, but passes on the puts and deletes instead of keeping them. The last one of
   * each key is its state. Returns the {@link #description}.
   */
  public static String stream(
      Timeline timeline, Moment moment, Selection keys, Progress progress, Consumer<Mutation> sink)
      throws CommandException, IOException, InterruptedException {
    return load(timeline, moment, keys, progress, /* partial= */ false, sink).description;
  }

  /** As {@link #load}, but where there is no base, only the keys with a known write. */
  public static PastState loadKnown(
      Timeline timeline, Moment moment, Selection keys, Progress progress)
      throws CommandException, IOException, InterruptedException {
    return load(timeline, moment, keys, progress, /* partial= */ true, null);
  }

  private static PastState load(
      Timeline timeline,
      Moment moment,
      Selection keys,
      Progress progress,
      boolean partial,
      @Nullable Consumer<Mutation> sink)
      throws CommandException, IOException, InterruptedException {
    try {
      Target target = Target.find(timeline, moment, partial);
      var state = new PastState(target, keys);
      if (sink != null) {
        state.sink = sink;
      }
      state.replay(progress);
      state.description = state.describe(target, moment);
      return state;
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    } finally {
      progress.erase();
    }
  }

  /** The state at the first moment of a run at which all keys are known. */
  public static PastState loadFirst(Run run, Revision first, Selection keys, Progress progress)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    var state = new PastState(new Target(run, first, ""), keys);
    state.replay(progress);
    return state;
  }

  private void replay(Progress progress)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    Revision at = revision;
    BaseFile base = null;
    for (BaseFile each : run.bases()) {
      if (each.version() <= at.version()) {
        base = each;
      }
    }
    Revision after = base == null ? run.start() : base.base().revision();
    RecordedRun recorded = run.recorded();
    boolean isRecorded = recorded != null && at.version() <= recorded.end().version();
    if (after.epoch() > at.epoch()
        || (recorded != null
            && isRecorded
            && at.epoch() <= recorded.origin().lineage().current().epoch()
            && recorded.lineageAt(at.version()).headAt(at).isEmpty())) {
      throw notInHistory(at);
    }
    long baseBytes = base == null ? 0 : base.base().bytes();
    LongConsumer bytes =
        progress.ofBytes(baseBytes + run.bytesBetween(after.version(), at.version()));
    if (base != null) {
      baseHead = base.read(this::apply, bytes);
      // The writes that an ordinary backup lacks below its last version come from the nodes.
      after =
          new Revision(after.epoch(), Math.min(after.version(), baseHead.state().appliedVersion()));
    }
    if (!isRecorded) {
      // The nodes send only the selected keys of a batch, which may all precede this revision.
      revision = run.batchBoundary(at);
    }
    run.read(after, at.version(), (write, before) -> apply(write, before, at), bytes);
    if (run.start().version() > revision.version()) {
      throw CommandException.failed("the nodes have just dropped the writes after " + at);
    }
  }

  private void apply(List<Mutation> write, Revision before, Revision at) throws CommandException {
    if (before.epoch() > at.epoch()) {
      throw notInHistory(at);
    }
    if (write.get(write.size() - 1).version() > revision.version()) {
      revision = before;
    } else {
      write.forEach(this::apply);
    }
  }

  private void apply(Mutation mutation) {
    Key lease = mutation.attributes().lease();
    if (lease != null && keys.contains(lease)) {
      leases.add(lease);
    }
    if (keys.contains(mutation.key())) {
      sink.accept(mutation);
    }
  }

  private void keep(Mutation mutation) {
    // A put alone would keep the earlier mutation's key in memory, beside the new one's.
    entries.remove(mutation.key());
    if (!mutation.isDelete() || !complete) {
      entries.put(mutation.key(), mutation);
    }
  }

  private static CommandException notInHistory(Revision at) {
    return CommandException.failed(
        "revision "
            + at
            + " is not among the cluster's confirmed writes; check its epoch"
            + Target.HISTORY_ADVICE);
  }

  private String describe(Target target, Moment moment) throws DamagedFileException {
    String text = "revision " + revision;
    if (!target.accuracy().isEmpty()) {
      return text + ": " + target.accuracy();
    }
    if (!revision.equals(target.revision())) {
      text += ", before the batch that includes " + target.revision();
    }
    RecordedRun recorded = run.recorded();
    if (moment instanceof Moment.Latest && recorded != null) {
      long millis = recorded.lastMark().sentMillis();
      return text + ": the end of the backup, at " + Times.format(millis, moment.zone());
    }
    Mark mark = Target.confirmation(run, revision.version());
    return mark == null
        ? text
        : text + ", confirmed by " + Times.format(mark.receivedMillis(), moment.zone());
  }

  public Run run() {
    return run;
  }

  /** The state has the writes through this revision, which never lies within a batch. */
  public Revision revision() {
    return revision;
  }

  /** The moment that was chosen, and how exact it is, in one line. */
  public String description() {
    return description;
  }

  /** Whether a key without an entry was absent. Otherwise it is unknown. */
  public boolean isComplete() {
    return complete;
  }

  /** The last write of each key. Only an incomplete state has deletes. */
  public Map<Key, Mutation> entries() {
    return Collections.unmodifiableMap(entries);
  }

  /** Whether this key is known to have served as a lease. */
  public boolean isKnownLease(Key key) {
    return leases.contains(key);
  }

  /** The head of the base that the writes were applied to; null if there was none. */
  SnapshotFile.@Nullable Head baseHead() {
    return baseHead;
  }
}
