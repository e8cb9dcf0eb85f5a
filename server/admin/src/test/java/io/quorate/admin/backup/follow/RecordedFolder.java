package io.quorate.admin.backup.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.past.FolderCheck;
import io.quorate.admin.backup.past.Moment;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState.Ancestor;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.UnsecuredStart;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A scripted cluster whose writes go into a backup folder. */
final class RecordedFolder implements AutoCloseable {

  static final Terminal SILENT =
      new Terminal(
          InputStream.nullInputStream(),
          OutputStream.nullOutputStream(),
          new PrintStream(OutputStream.nullOutputStream(), false, UTF_8),
          Map.of());

  /** How long a request for a mark takes. */
  static final long ROUND_TRIP_MILLIS = 10;

  private final Path path;
  private final Map<String, Mutation> store = new TreeMap<>();

  /** What the cluster had at each revision. Within a batch, that is the state before it. */
  private final Map<Revision, Map<String, String>> states = new TreeMap<>();

  private FolderWriter writer;
  private Lineage lineage =
      new Lineage(List.of(new Ancestor(new Leadership(1, 11), Long.MAX_VALUE)), false);
  private long version;
  private boolean recording;

  RecordedFolder(Path path) throws CommandException, IOException {
    this.path = path;
    this.writer = new FolderWriter(Catalog.read(path));
    states.put(revision(), Map.of());
  }

  FolderWriter writer() {
    return writer;
  }

  Lineage lineage() {
    return lineage;
  }

  Revision revision() {
    return new Revision(lineage.current().epoch(), version);
  }

  Map<Revision, Map<String, String>> states() {
    return states;
  }

  void beginRun(long millis) throws IOException {
    writer.beginRun("cluster", lineage, markAt(millis), "the test began a run");
    recording = true;
  }

  /** Later writes are not recorded, until a run begins. */
  void missWrites() {
    recording = false;
  }

  /** Writes one batch. Each item is {@code key=value}, or a key to delete. */
  void write(String... items) throws IOException {
    Map<String, String> before = values(store.values());
    List<Mutation> batch = new ArrayList<>();
    for (String item : items) {
      String[] parts = item.split("=", 2);
      var attributes = new Attributes(0, 0, false, items.length - batch.size() - 1, null, false);
      byte[] value = parts.length == 2 ? parts[1].getBytes(UTF_8) : null;
      version++;
      var mutation = new Mutation(Key.of(parts[0]), value, revision().epoch(), version, attributes);
      batch.add(mutation);
      store.put(parts[0], mutation.asEndOfBatch());
      states.put(revision(), before);
    }
    states.put(revision(), values(store.values()));
    if (recording) {
      writer.append(batch, revision());
      writer.flush();
    }
  }

  void mark(long millis) throws IOException {
    writer.addMark(markAt(millis));
    writer.flush();
  }

  private Mark markAt(long millis) {
    return new Mark(version, millis - ROUND_TRIP_MILLIS, millis);
  }

  /** A new leader inherits the writes through this version. */
  Lineage elect(long inherited) {
    List<Ancestor> all = new ArrayList<>(lineage.leaderships());
    long epoch = lineage.current().epoch() + 1;
    all.set(0, new Ancestor(lineage.current(), inherited));
    all.add(0, new Ancestor(new Leadership(epoch, 11 * epoch), Long.MAX_VALUE));
    lineage = new Lineage(all, false);
    return lineage;
  }

  void failOver() throws IOException {
    writer.continueRun(elect(version));
  }

  Path base(long millis) throws DamagedFileException, IOException {
    return base(millis, List.of(), UnsecuredStart.ALLOW);
  }

  Path base(long millis, List<String> members, UnsecuredStart mark)
      throws DamagedFileException, IOException {
    FolderWriter.BaseStart start = writer.startBase();
    Path unfinished = path.resolve(FileNames.UNFINISHED_BASE);
    var head =
        new SnapshotFile.Head(7, 1, 0, lineage.headAt(revision()).orElseThrow(), members, mark);
    var snapshot = new SnapshotFile.Writer(head);
    try (FileChannel out =
        FileChannel.open(unfinished, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      out.write(snapshot.bytes());
      store.values().forEach(entry -> assertThat(snapshot.add(entry)).isFalse());
      out.write(snapshot.end(0));
    }
    mark(millis);
    return Objects.requireNonNull(
        writer.publish(start, lineage, unfinished, BaseFile.describe(unfinished, start.file())));
  }

  /** Starts the backup again, after {@link #close}. */
  void resume() throws CommandException, IOException {
    writer = new FolderWriter(Catalog.read(path));
    writer.continueRun(lineage);
  }

  PastState at(String revision) throws CommandException, IOException, InterruptedException {
    return load(new Moment.AtRevision(Revision.parse(revision).orElseThrow(), ZoneOffset.UTC));
  }

  PastState atTime(long millis) throws CommandException, IOException, InterruptedException {
    return load(new Moment.AtTime(Instant.ofEpochMilli(millis), ZoneOffset.UTC));
  }

  PastState latest() throws CommandException, IOException, InterruptedException {
    return load(new Moment.Latest(ZoneOffset.UTC));
  }

  private PastState load(Moment moment) throws CommandException, IOException, InterruptedException {
    try (Progress progress = Progress.on(SILENT, "read")) {
      return PastState.load(Timeline.open("--from", path), moment, Selection.ALL, progress);
    }
  }

  FolderCheck verify() throws CommandException {
    var check = new FolderCheck(Catalog.read(path));
    try (Progress progress = Progress.on(SILENT, "checked")) {
      check.readAll(progress);
    }
    return check;
  }

  /** The bytes of each numbered file. */
  Map<Path, byte[]> files() throws IOException {
    Map<Path, byte[]> files = new TreeMap<>();
    for (Path file : FileNames.list(path)) {
      files.put(file, Files.readAllBytes(file));
    }
    return files;
  }

  static Map<String, String> values(PastState state) {
    return values(state.entries().values());
  }

  private static Map<String, String> values(Iterable<Mutation> entries) {
    Map<String, String> values = new HashMap<>();
    for (Mutation entry : entries) {
      byte[] value = entry.value();
      if (value != null) {
        values.put(entry.key().toString(), new String(value, UTF_8));
      }
    }
    return values;
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }
}
