package io.quorate.it.durability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Commands fsync the files that they save, and the directories that name them. Needs strace. */
final class SavedFilesIT {

  private static final List<String> QUORATE =
      List.of(Jars.java(), "-XX:TieredStopAtLevel=1", "-jar", "../cli/target/quorate.jar");

  @RegisterExtension private final Nodes nodes = new Nodes();

  @TempDir Path root;

  @BeforeEach
  void requireStrace() {
    assumeTrue(
        Command.succeeds(new ProcessBuilder("strace", "true")),
        "strace is missing or may not trace");
  }

  @Test
  void backupsAndRestoresAreDurable() throws IOException {
    ProcessNode node = nodes.processes(ClusterPlan.withDisks(0).with("WRITE_QUORUM", "0")).leader();
    assertThat(node.client().put("key", "value", "").status()).isEqualTo(200);
    assertSaves("online", QUORATE, "backup", root + "/online", "--url", node.url());
    node.kill();
    assertSaves(
        "offline", QUORATE, "backup", root + "/offline", "--data-dir=" + node.disk().path());
    assertSaves("a/b/identity", QUORATE, "restore", root + "/online", "--data-dir", root + "/a/b");
  }

  @Test
  void tokensAndCertificatesAreDurable() throws IOException {
    assertSaves("clients", QUORATE, "token", "app", "read", "--file", root + "/clients");
    assertSaves(
        "a/b/node/key.pem", QUORATE, "init", "--certificates-only", "--dir", root + "/a/b", "node");
  }

  @Test
  void resultsOfASweepAreDurable() throws IOException {
    assertSaves(
        "a/b/sweep.json",
        QUORATE,
        "sweep",
        "--quick",
        "--followers=1",
        "--writes=100",
        "--warmup-limit=100ms",
        "--out=" + root + "/a/b");
    assertThat(root.resolve("trace"))
        .content(UTF_8)
        .containsPattern("sync.*hlog")
        .containsPattern("sync.*hgrm");
  }

  /** The file may be fsynced under a temporary name, but its directory only after the rename. */
  private void assertSaves(String name, List<String> program, String... arguments)
      throws IOException {
    Path trace = root.resolve("trace");
    List<String> command =
        new ArrayList<>(
            List.of(
                "strace",
                "-fy",
                "--seccomp-bpf",
                "--trace=/^(rename.*|f.*sync)$",
                "--output=" + trace));
    command.addAll(program);
    command.addAll(List.of(arguments));
    Command.output(Jars.builder(command, Map.of()));

    String calls = Files.readString(trace);
    Path top = root.toRealPath();
    Path file = top.resolve(name);
    assertThat(calls).containsPattern(fsyncOf(file));
    assertThat(calls.substring(calls.lastIndexOf(" rename") + 1))
        .containsPattern(fsyncOf(Objects.requireNonNull(file.getParent())) + ">");
    for (Path parent = file.getParent();
        parent != null && parent.startsWith(top);
        parent = parent.getParent()) {
      assertThat(calls).containsPattern(fsyncOf(parent) + ">");
    }
  }

  private static String fsyncOf(Path path) {
    return "sync\\([0-9]+<" + Pattern.quote(path.toString());
  }
}
