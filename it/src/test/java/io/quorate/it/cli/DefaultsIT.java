package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.ClassCache;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and clusters that are given neither a directory nor an address. */
@Timeout(180)
final class DefaultsIT {
  private final int port = PortBlock.next(10);
  private final List<Process> started = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    started.forEach(Launcher::killTree);
  }

  @Test
  void twoNodesInOneDirectoryListenOnLoopbackAndEachKeepsItsData() throws InterruptedException {
    Process first = startNode(port);
    startNode(port + 1);
    write(port, "first");
    write(port + 1, "second");
    assertThat(directory.resolve("0.log")).content().contains("listening on " + url(port));

    first.destroy();
    first.waitFor();
    startNode(port);

    assertHas(port, "first");
    assertHas(port + 1, "second");
  }

  @Test
  void memberStopsInAnotherDirectory() throws IOException, InterruptedException {
    Map<String, String> follower = Map.of("PORT", Integer.toString(port + 1));
    Process usual = start(Jars.SERVER, follower);
    start(
        Jars.SERVER,
        Map.of("ROLE", "leader", "PORT", Integer.toString(port), "FOLLOWER_URLS", url(port + 1)));
    write(port, "kept");
    Launcher.killTree(usual);
    usual.waitFor();

    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    assertThat(startIn(elsewhere, Jars.SERVER, follower).waitFor()).isOne();

    assertThat(elsewhere).isEmptyDirectory();
    assertThat(directory.resolve("2.log"))
        .content()
        .hasLineCount(1)
        .contains(directory.resolve("quorate-data/port-" + (port + 1)).toRealPath().toString());
  }

  @Test
  void clusterKeepsItsData() throws InterruptedException {
    Process cluster = startCluster();
    write(port, "kept");

    cluster.destroy();
    cluster.waitFor();
    startCluster();

    assertHas(port, "kept");
    assertThat(directory.resolve(".local/state")).as("notes that stop other nodes").doesNotExist();
  }

  @Test
  void followerOfALeaderWithoutADiskNamesTheSettingThatItLacks() {
    start(
        Jars.SERVER,
        Map.of(
            "ROLE",
            "leader",
            "PORT",
            Integer.toString(port),
            "FOLLOWER_URLS",
            url(port + 1),
            "DATA_DIR",
            "none"));
    start(Jars.SERVER, Map.of("PORT", Integer.toString(port + 1)));

    Eventually.asserted(
        () ->
            assertThat(directory.resolve("1.log"))
                .content()
                .contains("set DATA_DIR=none on this node"));
  }

  @Test
  void emptyNodeWithoutAuthFileGetsNoDataOfASecuredCluster() throws IOException {
    String clusterToken = "0123456789abcdef0123";
    Path accounts =
        Files.writeString(
            directory.resolve("clients"), "app sha256:" + "0".repeat(64) + " write\n");
    start(
        Jars.SERVER,
        Map.of(
            "ROLE",
            "leader",
            "PORT",
            Integer.toString(port),
            "BIND_ADDRESS",
            "127.0.0.1",
            "FOLLOWER_URLS",
            url(port + 1),
            "AUTH_FILE",
            accounts.toString(),
            "CLUSTER_TOKEN",
            clusterToken));
    Map<String, String> follower =
        new HashMap<>(Map.of("PORT", Integer.toString(port + 1), "CLUSTER_TOKEN", clusterToken));
    Process refused = start(Jars.SERVER, follower);

    Eventually.asserted(
        () ->
            assertThat(directory.resolve("1.log"))
                .content()
                .contains("has no AUTH_FILE", "UNSECURED_START=allow"));
    NodeClient client = new NodeClient(url(port + 1));
    assertThat(client.request("/v1/kv?consistency=local").status()).isEqualTo(503);

    Launcher.killTree(refused);
    refused.onExit().join();
    follower.put("UNSECURED_START", "allow");
    start(Jars.SERVER, follower);
    Eventually.asserted(
        () -> assertThat(client.request("/v1/kv?consistency=local").status()).isEqualTo(200));
  }

  private Process startNode(int at) {
    return start(Jars.SERVER, Map.of("ROLE", "leader", "PORT", Integer.toString(at)));
  }

  private Process startCluster() {
    return start(Jars.LOADGEN, Map.of(), "cluster", "--followers=1", "--port=" + port);
  }

  private Process start(Path jar, Map<String, String> variables, String... arguments) {
    return startIn(directory, jar, variables, arguments);
  }

  private Process startIn(
      Path workingDirectory, Path jar, Map<String, String> variables, String... arguments) {
    Map<String, String> withHome = new HashMap<>(variables);
    withHome.put("HOME", directory.toString());
    List<String> command = new ArrayList<>(List.of(Jars.java(), "-Xmx256m"));
    command.addAll(ClassCache.options(jar));
    command.addAll(List.of("-jar", jar.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        Jars.builder(command, withHome)
            .directory(workingDirectory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(started.size() + ".log").toFile());
    Process process = Command.start(builder);
    started.add(process);
    return process;
  }

  private static void write(int at, String value) {
    NodeClient client = new NodeClient(url(at));
    Eventually.asserted(() -> assertThat(client.put("key", value, "").status()).isEqualTo(200));
  }

  private static void assertHas(int at, String value) {
    NodeClient client = new NodeClient(url(at));
    Eventually.asserted(() -> assertThat(client.value("key", "")).contains(value));
  }

  private static String url(int at) {
    return "http://127.0.0.1:" + at;
  }
}
