package io.quorate.admin;

import io.quorate.backup.cluster.Cluster;
import io.quorate.backup.follow.Recorder;
import io.quorate.backup.follow.Reporter;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.log.directory.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs {@code backup --follow} until the process gets a signal. */
final class ContinuousBackup {

  private static final Duration MIN_KEEP = Duration.ofSeconds(1);
  private static final Duration MAX_KEEP = Duration.ofDays(36_500);

  /** A hung disk or node must not keep the process from ending. */
  private static final long STOP_SECONDS = 5;

  private ContinuousBackup() {}

  static void run(Path folder, Cluster cluster, String keep, Reporter reporter)
      throws CommandException, InterruptedException {
    Duration time = Duration.ofMillis(Durations.millis(keep));
    if (time.compareTo(MIN_KEEP) < 0 || time.compareTo(MAX_KEEP) > 0) {
      throw CommandException.flag("--keep", keep, "a time from 1s to 36500d, such as 12h or 7d");
    }
    if (folder.toString().isEmpty()
        || Files.isRegularFile(folder)
        || Files.exists(folder.resolve(DataDirectory.IDENTITY))) {
      throw CommandException.flag(
          "FILE", folder.toString(), "a folder for the backup, which is no node's DATA_DIR");
    }
    var recorder = new Recorder(folder, cluster, time, reporter);
    var ended = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(recorder, ended), "stop-backup"));
    try {
      recorder.run();
    } finally {
      ended.countDown();
    }
  }

  private static void stop(Recorder recorder, CountDownLatch ended) {
    recorder.stop();
    try {
      ended.await(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
