package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What a node logs about elections, and how it ends after an exception in its core. */
@Tag("slow")
final class InternalErrorTest {

  /** Receives the lines that a node logs about its role, which it does within a step. */
  private static final class RoleLines extends AppenderBase<ILoggingEvent> {

    private final Logger logger =
        (Logger) LoggerFactory.getLogger("io.quorate.replication.RoleLog");
    private final Consumer<String> consumer;

    RoleLines(Consumer<String> consumer) {
      this.consumer = consumer;
    }

    RoleLines attach() {
      start();
      logger.addAppender(this);
      return this;
    }

    void detach() {
      logger.detachAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
      consumer.accept(event.getFormattedMessage());
    }
  }

  /** A node whose core throws when it has won its election. */
  static final class BrokenNode {

    private BrokenNode() {}

    static RoleLines plantFault(CompletableFuture<Void> started) {
      return new RoleLines(
              line -> {
                if (line.startsWith("leading with epoch")) {
                  started.join();
                  throw new AssertionError("planted");
                }
              })
          .attach();
    }

    public static void main(String[] arguments) {
      plantFault(CompletableFuture.completedFuture(null));
      Main.main(arguments);
    }
  }

  private static Map<String, String> variables(Path disk) {
    return Map.of(
        "ROLE",
        "leader",
        "BIND_ADDRESS",
        "127.0.0.1",
        "PORT",
        "0",
        "DATA_DIR",
        disk.resolve("data").toString());
  }

  @Test
  void processExitsWithStatus3AndAStackTrace(@TempDir Path disk) throws Exception {
    Path output = disk.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            BrokenNode.class.getName());
    builder.environment().putAll(variables(disk));
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.onExit().get(2, TimeUnit.MINUTES).exitValue()).isEqualTo(3);
    } finally {
      process.destroyForcibly();
    }
    assertThat(Files.readString(output))
        .contains("halting this node: internal error", "AssertionError: planted", "NodeDriver");
  }

  @Test
  void embeddedNodeReportsTheErrorAndReleasesItsFiles(@TempDir Path disk) throws Exception {
    NodeConfig config = NodeConfig.read(new Environment(variables(disk)));
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    CompletableFuture<Void> started = new CompletableFuture<>();
    RoleLines fault = BrokenNode.plantFault(started);
    try {
      NodeRuntime node = NodeRuntime.start(config, failure::complete);
      started.complete(null);
      assertThat(failure.get(1, TimeUnit.MINUTES)).hasMessage("planted");
      node.stop();
    } finally {
      fault.detach();
    }
    NodeRuntime.start(config).stop();
  }

  @Test
  void votesAndStepDownsAreLogged(@TempDir Path disks) throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    RoleLines log = new RoleLines(lines::add).attach();
    try (SmallCluster cluster = new SmallCluster(disks)) {
      assertThat(
              cluster
                  .send(
                      "POST",
                      cluster.leader(),
                      "/v1/switchover?timeout=60s&to=" + cluster.follower(),
                      "")
                  .statusCode())
          .isEqualTo(200);
    } finally {
      log.detach();
    }
    assertThat(lines)
        .filteredOn(line -> line.startsWith("voted for itself in epoch 1 "))
        .hasSize(1);
    assertThat(lines)
        .filteredOn(line -> line.startsWith("voted for another node in epoch 1 "))
        .hasSize(2);
    assertThat(lines)
        .anyMatch(
            line ->
                line.startsWith("this node steps down as leader of epoch 1: it has voted for 2/"));
  }
}
