package io.quorate.admin;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.follow.Recorder;
import io.quorate.admin.backup.follow.Reporter;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.log.directory.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code backup --follow} until the process gets a signal. */
final class ContinuousBackup {

  /** The value of {@code --min-free} that derives the space from the cluster. */
  static final String AUTOMATIC = "auto";

  private static final Pattern SIZE = Pattern.compile("([0-9]{1,6})([KMGT])i?B?");
  private static final String SIZE_UNITS = "KMGT";

  private static final Duration MIN_KEEP = Duration.ofSeconds(1);
  private static final Duration MAX_KEEP = Duration.ofDays(36_500);

  /** A hung disk or node must not keep the process from ending. */
  private static final long STOP_SECONDS = 5;

  private ContinuousBackup() {}

  static void run(Path folder, Cluster cluster, String keep, String minFree, Reporter reporter)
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
    var recorder = new Recorder(folder, cluster, time, parseMinFree(minFree), reporter);
    var ended = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(recorder, ended), "stop-backup"));
    try {
      recorder.run();
    } finally {
      ended.countDown();
    }
  }

  /** Empty for {@link #AUTOMATIC}. */
  private static OptionalLong parseMinFree(String text) throws CommandException {
    if (text.equals(AUTOMATIC)) {
      return OptionalLong.empty();
    }
    if (text.equals("0")) {
      return OptionalLong.of(0);
    }
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw CommandException.flag("--min-free", text, "auto, 0, or a size such as 500M or 2G");
    }
    int shift = 10 * (SIZE_UNITS.indexOf(size.group(2)) + 1);
    return OptionalLong.of(Long.parseLong(size.group(1)) << shift);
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
