package io.quorate.admin.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pauses a backup and moves its clock at random. A time gives the true state, or is refused. */
final class WrongClockTest {
  private static final int FOLDERS = 10;
  private static final long SECOND = 1_000;
  private static final long TOLERANCE = 5 * SECOND;
  private static final List<Duration> ERRORS =
      List.of(
          Duration.ofMinutes(2),
          Duration.ofMinutes(-2),
          Duration.ofHours(8),
          Duration.ofHours(-8),
          Duration.ofDays(365));

  private final long seed = Long.getLong("quorate.seed", System.nanoTime());
  private final SplittableRandom random = new SplittableRandom(seed);

  /** The true time of each write, in the order of their versions. */
  private final List<Long> writes = new ArrayList<>();

  /** For the message of a failure. */
  private final List<String> story = new ArrayList<>();

  private long trueMillis;

  @Test
  void timeIsRightOrRefused(@TempDir Path directory) throws Exception {
    int accepted = 0;
    for (int i = 0; i < FOLDERS; i++) {
      try (var folder = new RecordedFolder(Files.createDirectory(directory.resolve("f" + i)))) {
        long startMillis = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        record(folder, startMillis);
        for (long millis = startMillis - 20 * SECOND;
            millis < trueMillis + 30 * SECOND;
            millis += random.nextLong(4 * SECOND)) {
          accepted += check(folder, millis) ? 1 : 0;
        }
      }
    }
    assertThat(accepted).as("accepted times, seed %d", seed).isGreaterThan(FOLDERS);
  }

  private void record(RecordedFolder folder, long startMillis) throws Exception {
    writes.clear();
    story.clear();
    trueMillis = startMillis;
    folder.beginRun(trueMillis);
    folder.base(trueMillis);
    run(folder, 0);
    for (int errors = random.nextInt(1, 3); errors > 0; errors--) {
      run(folder, ERRORS.get(random.nextInt(ERRORS.size())).toMillis());
      run(folder, 0);
    }
  }

  /** Records a few seconds, and then perhaps pauses. */
  private void run(RecordedFolder folder, long errorMillis) throws Exception {
    int running = random.nextInt(2, 10);
    int paused = random.nextInt(2) * random.nextInt(12);
    story.add(running + " s with an error of " + errorMillis + " ms, " + paused + " s paused");
    for (int second = 0; second < running; second++) {
      passSecond(folder, 3);
      folder.mark(trueMillis + errorMillis);
    }
    for (int second = 0; second < paused; second++) {
      passSecond(folder, 10);
    }
  }

  private void passSecond(RecordedFolder folder, int secondsPerWrite) throws Exception {
    if (random.nextInt(secondsPerWrite) == 0) {
      folder.write("key=" + writes.size());
      writes.add(trueMillis + SECOND / 2);
    }
    trueMillis += SECOND;
  }

  /** Returns whether the time was accepted. */
  private boolean check(RecordedFolder folder, long millis) throws Exception {
    long version;
    try {
      version = folder.atTime(millis).revision().version();
    } catch (CommandException refused) {
      return false;
    }
    assertThat(version)
        .as("%d ms before the end of %s, seed %d", trueMillis - millis, story, seed)
        .isBetween(versionAt(millis - TOLERANCE), versionAt(millis));
    return true;
  }

  private long versionAt(long millis) {
    return writes.stream().filter(written -> written <= millis).count();
  }
}
