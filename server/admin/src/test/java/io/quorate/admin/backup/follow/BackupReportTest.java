package io.quorate.admin.backup.follow;

import static io.quorate.admin.backup.follow.RunningBackup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a continuous backup tells its leader, for the alert on the backup's age. */
final class BackupReportTest {

  @Test
  void backupReportsItsAgeOnlyWhileItsLatestMomentHasABase(@TempDir Path path) throws Exception {
    try (var node = new ScriptedNode();
        var backup = new RunningBackup(path, node.url())) {
      node.put("first");
      backup.awaitRestorable("first");
      eventually(() -> assertThat(node.reportedAges()).last().asString().matches("\\d+"));

      node.fail("/v1/snapshot", 503, ScriptedNode.PROBLEM, Integer.MAX_VALUE);
      node.fail("/v1/watch", 410, ScriptedNode.PROBLEM, 31);
      backup.awaitPrinted("recorded a gap");
      backup.awaitPrinted("no base was saved");
      int before = node.reportedAges().size();
      eventually(() -> assertThat(node.reportedAges()).hasSizeGreaterThan(before + 3));
      assertThat(node.reportedAges().stream().skip(before)).containsOnly("");

      node.fail("/v1/snapshot", 503, ScriptedNode.PROBLEM, 0);
      eventually(() -> assertThat(node.reportedAges()).last().asString().matches("\\d+"));
    }
  }
}
