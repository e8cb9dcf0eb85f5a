package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import io.quorate.log.directory.CommitPointFile;
import io.quorate.log.storage.FileSystemStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Confirmed writes that a cluster loses through an older copy of a disk, or a forced promotion. */
final class RollbackIT {
  private static final String PROBLEM = "writes_rolled_back";
  private static final String TEXT = "70 \u20ac \ud83d\ude00\n";

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir Path copies;

  @Test
  void writesThatARevertedDiskLosesAreSavedAndCanBeImported() throws IOException {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    ProcessNode leader = cluster.leader();
    ProcessNode holder = cluster.follower(1);
    ProcessNode away = cluster.follower(2);
    put(leader, "balance", "100", "w=2");
    put(leader, "cart", "book", "w=2");
    away.kill();
    Path earlier = copyDisk(leader);
    put(leader, "balance", TEXT, "w=1");
    put(leader, "session", "s", "w=1&ttl=3600s&grace=10s");
    put(leader, "attached", "a", "w=1&lease=session");
    assertThat(leader.client().delete("cart", "w=1").status()).isEqualTo(200);
    long last = leader.client().get("attached", "").orElseThrow().version();
    Eventually.asserted(() -> assertThat(storedCommitVersion(holder)).isGreaterThanOrEqualTo(last));

    holder.kill();
    restartOn(leader, earlier);
    away.start();
    Eventually.asserted(() -> assertThat(Leadership.isReadyLeader(leader)).isTrue());
    holder.start();
    Path file = awaitRollbackFile(holder);
    cluster.awaitStreaming();
    assertThat(leader.client().value("balance", "")).contains("100");
    assertThat(run(leader, "status", "--check").printedWith(1))
        .contains(file.getFileName().toString());
    assertThat(file)
        .content(StandardCharsets.US_ASCII)
        .contains("\"grace_ms\":10000", "\"lease\":\"session\"");

    assertThat(run(leader, "import", file.toString(), "--if-absent", "--dry-run").printedWith(0))
        .contains("would import 2 keys", "1 to delete");
    assertThat(run(leader, "import", file.toString()).printedWith(0))
        .contains("imported 3 keys; deleted 1 key");
    assertThat(run(leader, "import", file.toString()).printedWith(0))
        .contains("imported 0 keys; skipped 4 already in the cluster");
    assertThat(leader.client().value("balance", "")).contains(TEXT);
    assertThat(leader.client().value("cart", "")).isEmpty();

    Files.delete(file);
    Eventually.asserted(() -> assertThat(holder.printed()).contains(PROBLEM + ": resolved"));
    put(leader, "balance", "60", "w=2");
  }

  @Test
  void leaderWarnsOfARevertedFollowerAndLaterSavesWhatAForcedPromotionLoses() throws IOException {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(1));
    ProcessNode leader = cluster.leader();
    ProcessNode follower = cluster.follower(1);
    put(leader, "balance", "100", "w=1");
    Path earlier = copyDisk(follower);
    put(leader, "balance", "70", "w=1");

    restartOn(follower, earlier);
    Eventually.asserted(() -> assertThat(leader.printed()).contains("had acknowledged version"));
    cluster.awaitStreaming();
    assertThat(leader.client().convergence("30s").path("converged").asBoolean()).isTrue();

    leader.kill();
    restartOn(follower, earlier);
    follower.client().promote("force=true&timeout=5s"); // it cannot serve without a follower
    Eventually.asserted(() -> assertThat(Leadership.isUnclean(follower)).isTrue());
    leader.start();
    assertThat(awaitRollbackFile(leader))
        .content(StandardCharsets.US_ASCII)
        .hasLineCount(1)
        .contains("\"70\"");
  }

  private static void put(ProcessNode leader, String key, String value, String query) {
    Eventually.asserted(
        () -> assertThat(leader.client().put(key, value, query).status()).isEqualTo(200));
  }

  private static CommandRun run(ProcessNode node, String... arguments) {
    Map<String, String> variables = new HashMap<>(Access.commandEnvironment());
    variables.put("QUORATE_URL", node.url());
    return CommandRun.of(variables, arguments);
  }

  private static long storedCommitVersion(ProcessNode node) {
    try {
      return CommitPointFile.read(FileSystemStorage.of(node.disk().path())).version();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Path awaitRollbackFile(ProcessNode node) throws IOException {
    Eventually.asserted(() -> assertThat(node.printed()).contains(PROBLEM));
    // The log has only the problem's first text, which may say that the node is still saving.
    Eventually.asserted(
        () -> assertThat(node.client().status().path("health").toString()).contains("has saved"));
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(node.disk().path(), "rollback-*.jsonl")) {
      return files.iterator().next();
    }
  }

  private Path copyDisk(ProcessNode node) throws IOException {
    Path copy = Files.createTempDirectory(copies, "disk");
    node.pause();
    copyFiles(node.disk().path(), copy);
    node.resume();
    return copy;
  }

  private static void restartOn(ProcessNode node, Path copy) throws IOException {
    node.kill();
    node.disk().wipe();
    copyFiles(copy, Files.createDirectories(node.disk().path()));
    node.start();
  }

  private static void copyFiles(Path from, Path to) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from)) {
      for (Path file : files) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }
}
