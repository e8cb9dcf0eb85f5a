package io.quorate.admin.backup.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.past.FolderCheck;
import io.quorate.admin.backup.past.Moment;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.client.QuorateClient;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.JsonOption;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ThrowingRunnable;

/** A {@link Recorder} on a thread of its own. */
final class RunningBackup implements AutoCloseable {

  private final Path folder;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final Cluster cluster;
  private final Recorder recorder;

  /** The line with which the backup has failed; empty if it was stopped. */
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  RunningBackup(Path folder, NodeUrl... nodes) {
    this(folder, FreeSpace.of(folder, OptionalLong.of(0)), nodes);
  }

  RunningBackup(Path folder, FreeSpace space, NodeUrl... nodes) {
    // Events can be parsed only once a client has been built, as the command builds one.
    QuorateClient.builder(nodes[0].toString()).build().close();
    var out = new PrintStream(printed, true, UTF_8);
    var terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of());
    var reporter = new Reporter(terminal, new JsonOption());
    this.folder = folder;
    this.cluster = new Cluster(List.of(nodes), Credentials.NONE, Duration.ofSeconds(10));
    this.recorder = new Recorder(folder, cluster, Duration.ofDays(7), space, reporter);
    new Thread(this::run, "recorder").start();
  }

  private void run() {
    try {
      recorder.run();
      ended.complete("");
    } catch (CommandException failed) {
      ended.complete(failed.line());
    } catch (InterruptedException | RuntimeException | AssertionError bug) {
      ended.completeExceptionally(bug);
    }
  }

  static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(20))
        .ignoreException(CommandException.class)
        .untilAsserted(assertion);
  }

  String printed() {
    return printed.toString(UTF_8);
  }

  void awaitPrinted(String text) {
    eventually(() -> assertThat(printed()).contains(text));
  }

  /** Waits until the probe passes, and the folder's end has this value. */
  void awaitRestorable(String value) {
    eventually(
        () -> {
          assertThat(probe(folder)).as(printed()).isEmpty();
          assertThat(latestValues()).as(printed()).containsEntry(ScriptedNode.KEY, value);
        });
  }

  private Map<String, String> latestValues()
      throws CommandException, IOException, InterruptedException {
    try (Progress progress = Progress.on(RecordedFolder.SILENT, "read")) {
      Timeline timeline = Timeline.open("--from", folder);
      Moment end = new Moment.Latest(ZoneOffset.UTC);
      return RecordedFolder.values(PastState.load(timeline, end, Selection.ALL, progress));
    }
  }

  /** The problems that {@code verify --quick} finds. */
  static List<String> probe(Path folder) throws CommandException {
    var check = new FolderCheck(Catalog.read(folder));
    check.requireRestorableEnd();
    return check.problems();
  }

  /** Waits until the backup has ended, and returns the line of its failure. */
  String awaitExit() {
    eventually(() -> assertThat(ended).as(printed()).isDone());
    return ended.join();
  }

  @Override
  public void close() {
    recorder.stop();
    awaitExit();
    cluster.close();
  }
}
