package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.support.util.CommandRun;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Restores a folder to times. The results are compared with the ledger later, once no write is in
 * flight. A time may be refused, but it must never give a wrong state.
 */
final class TimeProbes {

  /** A revision that a refusal names, as opposed to a time or a number of seconds. */
  private static final Pattern REVISION = Pattern.compile("(?<= )[0-9]+\\.[0-9]++(?! s\\b)");

  private record Accepted(Instant time, Revision revision, Map<String, Value> state) {}

  private final BackupFolder folder;
  private final Path directory;
  private final List<Accepted> accepted = new ArrayList<>();
  private final List<Revision> offered = new ArrayList<>();
  private int probes;

  /**
   * @param directory gets the restored directories
   */
  TimeProbes(BackupFolder folder, Path directory) {
    this.folder = folder;
    this.directory = directory;
  }

  /** Returns whether {@code restore} has accepted the time. */
  boolean probe(Instant time) {
    probes++;
    Path target = directory.resolve("at-time-" + probes);
    CommandRun run =
        Commands.offline("restore", folder.path(), "--at", time, "--data-dir", target, "--json");
    if (run.exitStatus() != 0) {
      assertThat(run.exitStatus()).as("%s", run).isOne();
      assertThat(target).as("after %s", run).doesNotExist();
      REVISION
          .matcher(run.err())
          .results()
          .map(MatchResult::group)
          .forEach(text -> offered.add(Revision.parse(text)));
      return false;
    }
    Revision revision = BackupFolder.revisionOf(Commands.lastRow(run), "revision");
    accepted.add(new Accepted(time, revision, Restores.stateIn(target)));
    return true;
  }

  /** Checks each accepted time, and goes to each revision that a refusal has named. */
  void check(Ledger ledger) {
    System.out.println(
        accepted.size()
            + " of "
            + probes
            + " times were accepted; refusals named "
            + offered.size()
            + " revisions");
    for (Accepted each : accepted) {
      ledger.assertRevisionAt(each.time(), each.revision());
      ledger.assertRestoredStateAt(each.revision(), each.state());
    }
    for (Revision revision : offered) {
      ledger.assertStateAt(revision, folder.stateAt(revision));
    }
  }
}
