package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The log never contains a value or a token, at any level and after any error. */
final class NoValueLoggedTest {

  private static final String VALUE = "a-value-that-is-nobodys-business";

  private static final Logger ROOT = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

  private static final class CapturingAppender extends AppenderBase<ILoggingEvent> {
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    protected void append(ILoggingEvent event) {
      String thrown =
          event.getThrowableProxy() == null
              ? ""
              : ThrowableProxyUtil.asString(event.getThrowableProxy());
      events.add(event.getFormattedMessage() + "\n" + thrown);
    }

    boolean contains(String text) {
      return events.stream().anyMatch(event -> event.contains(text));
    }
  }

  private final CapturingAppender appender = new CapturingAppender();
  private final Level level = ROOT.getLevel();

  @BeforeEach
  void attachAppender() {
    appender.setContext(ROOT.getLoggerContext());
    appender.start();
    ROOT.addAppender(appender);
    ROOT.setLevel(Level.TRACE);
  }

  @AfterEach
  void detachAppender() {
    ROOT.setLevel(level);
    ROOT.detachAppender(appender);
  }

  @Test
  @Tag("slow")
  void valuesNeverAppearInTheLog(@TempDir Path disks) throws Exception {
    try (SmallCluster cluster = new SmallCluster(disks)) {
      String leader = cluster.leader();
      cluster.send("PUT", leader, "/v1/kv/k?w=all", VALUE);
      cluster.send("PUT", leader, "/v1/kv/k?w=9", VALUE);
      cluster.send("PUT", leader, "/v1/kv/k", VALUE.repeat(100));
      cluster.send("PUT", cluster.follower(), "/v1/kv/k", VALUE);
      cluster.send("PATCH", leader, "/v1/config", VALUE);
      cluster.send("POST", leader, "/v1/replication/append", VALUE);
      cluster.send("POST", leader, "/v1/replication/" + "nothing", VALUE);
      sendAndDisconnect(
          leader, "PUT /v1/kv/k HTTP/1.1\r\nHost: h\r\nContent-Length: 999\r\n\r\n" + VALUE);
      sendAndDisconnect(leader, VALUE + "\r\n\r\n");
      assertThat(cluster.get(leader, "/v1/kv/k").body()).isEqualTo(VALUE);
      cluster.get(leader, "/v1/convergence");
      cluster.send("DELETE", leader, "/v1/kv/k", "");
    }
    assertThat(appender.contains("leading with epoch 1")).isTrue();
    assertThat(appender.contains(VALUE)).isFalse();
  }

  @Test
  @Tag("slow")
  void debugOutputShowsConnectionsAndVotesButNoTokenOrValue(@TempDir Path disks) throws Exception {
    String clusterToken = "token-of-the-cluster";
    String clientToken = "token-of-a-client";
    String unknownToken = "token-of-a-stranger";
    byte[] hash =
        MessageDigest.getInstance("SHA-256")
            .digest(clientToken.getBytes(StandardCharsets.US_ASCII));
    Path accounts =
        Files.writeString(
            disks.resolve("clients"), "ops sha256:" + HexFormat.of().formatHex(hash) + " admin");
    try (LocalNodes nodes = new LocalNodes()) {
      nodes.set("CLUSTER_TOKEN", clusterToken).set("AUTH_FILE", accounts.toString());
      String follower = nodes.start("DATA_DIR", disks.resolve("follower").toString()).url();
      nodes.start(
          "DATA_DIR",
          disks.resolve("leader").toString(),
          "ROLE",
          "leader",
          "FOLLOWER_URLS",
          follower);
      String key = follower + "/v1/kv/k";
      await()
          .until(
              () ->
                  nodes
                          .send("PUT", key, VALUE, "Authorization", "Bearer " + clientToken)
                          .statusCode()
                      == 200);
      nodes.send("PUT", key, VALUE, "Authorization", "Bearer " + unknownToken);
      sendAndDisconnect(
          follower, "GET / HTTP/1.1\r\nAuthorization Bearer " + clientToken + "\r\n\r\n");
      nodes.stop(0);
      await().until(() -> appender.contains("cannot connect to"));
    }
    assertThat(String.join("", appender.events))
        .contains(
            "connected to",
            "connection from",
            "replied to a probe",
            "requesting the vote of",
            "this node replied to the vote request",
            "ACCEPTED")
        .doesNotContain(clusterToken, clientToken, unknownToken, VALUE);
  }

  private static void sendAndDisconnect(String node, String text) throws IOException {
    URI url = URI.create(node);
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
    }
  }

  @Test
  void checkDetectsValuesInMessagesAndExceptions() {
    LoggerFactory.getLogger("planted").trace("got {}", VALUE);
    assertThat(appender.contains(VALUE)).isTrue();
    appender.events.clear();
    LoggerFactory.getLogger("planted").warn("failed", new IllegalStateException(VALUE));
    assertThat(appender.contains(VALUE)).isTrue();
  }

  @Test
  void deleteByPrefixIsLoggedWithItsClient() throws Exception {
    try (LocalNodes nodes = new LocalNodes()) {
      String url = nodes.start("ROLE", "leader").url();
      await()
          .until(() -> nodes.send("DELETE", url + "/v1/kv?prefix=shop/", "").statusCode() == 200);
      await()
          .until(
              () ->
                  appender.contains(
                      "anonymous client at 127.0.0.1: DELETE /v1/kv?prefix=shop/: 200"));
    }
  }
}
