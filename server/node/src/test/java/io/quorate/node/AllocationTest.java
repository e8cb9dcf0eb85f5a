package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.netty.util.ResourceLeakDetector;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The heap bytes that a warm request allocates on all threads of a leader and of its follower. The
 * limits are about a tenth above the counts without escape analysis, which only lowers them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AllocationTest {
  /** The same requests allocate more on Java 25. */
  private static final boolean JAVA_17 = Runtime.version().feature() == 17;

  private static final Bytes GET_LIMIT = new Bytes(JAVA_17 ? 780 : 1_040, 0);
  private static final Bytes PUT_LIMIT =
      JAVA_17 ? new Bytes(3_300, 2_400) : new Bytes(3_700, 2_600);
  private static final Bytes ITEM_LIMIT = new Bytes(920, 460);

  private static final int VALUE_BYTES = 64;
  private static final int LIST_ITEMS = 100;
  private static final int REQUESTS = 300;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private record Bytes(long leader, long follower) {}

  private final ResourceLeakDetector.Level leakDetection = ResourceLeakDetector.getLevel();
  private final ThreadGroup leaderThreads = new ThreadGroup("leader");
  private final ThreadGroup followerThreads = new ThreadGroup("follower");
  private final LocalNodes nodes =
      new LocalNodes()
          .set("EVENT_LOOPS", "1")
          .set("FSYNC", "never")
          .set("FAILOVER", "manual")
          .set("LINK_TIMEOUT_MS", "30000")
          .set("SEGMENT_BYTES", "8388608");

  @BeforeAll
  void start(@TempDir Path disks) throws Exception {
    ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED); // as in java.options
    String follower = startIn(followerThreads, disks, "ROLE", "follower");
    String leader = startIn(leaderThreads, disks, "ROLE", "leader", "FOLLOWER_URLS", follower);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> nodes.send("POST", leader + "/v1/writes?w=1", list()).statusCode() == 200);
  }

  /** A node's threads inherit the group of the thread that starts the node. */
  private String startIn(ThreadGroup group, Path disks, String... variables) throws Exception {
    nodes.set("DATA_DIR", disks.resolve(group.getName()).toString());
    FutureTask<NodeRuntime> node = new FutureTask<>(() -> nodes.start(variables));
    new Thread(group, node).start();
    return node.get().url();
  }

  @AfterAll
  void stop() {
    ResourceLeakDetector.setLevel(leakDetection);
    nodes.close();
  }

  @Test
  void getStaysWithinItsLimit() throws IOException {
    assertWithin(GET_LIMIT, measure("GET /v1/kv/0 HTTP/1.1\r\nHost: localhost\r\n\r\n", 1));
  }

  @Test
  void putStaysWithinItsLimit() throws IOException {
    assertWithin(PUT_LIMIT, measure(put(VALUE_BYTES), 1));
  }

  @Test
  void itemOfAListStaysWithinItsLimit() throws IOException {
    assertWithin(ITEM_LIMIT, measure(request("POST /v1/writes?w=1", list()), LIST_ITEMS));
  }

  @Test
  void plantedAllocationExceedsTheLimitOnBothNodes() throws IOException {
    Bytes planted = measure(put(4096), 1);

    assertThat(planted.leader()).isGreaterThan(PUT_LIMIT.leader());
    assertThat(planted.follower()).isGreaterThan(PUT_LIMIT.follower());
  }

  private static void assertWithin(Bytes limit, Bytes measured) {
    assertThat(measured.leader()).as("leader of %s", measured).isLessThanOrEqualTo(limit.leader());
    assertThat(measured.follower())
        .as("follower of %s", measured)
        .isLessThanOrEqualTo(limit.follower());
  }

  private static String list() {
    String value = Base64.getEncoder().encodeToString(new byte[VALUE_BYTES]);
    return IntStream.range(0, LIST_ITEMS)
        .mapToObj(
            key -> "{\"op\":\"put\",\"key\":\"" + key + "\",\"value_base64\":\"" + value + "\"}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static String put(int valueBytes) {
    return request("PUT /v1/kv/written?w=1", "x".repeat(valueBytes));
  }

  private static String request(String line, String body) {
    return line
        + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  /** The bytes per item of the cheapest repetition. Warm-up, ticks and heartbeats only add. */
  private Bytes measure(String request, int items) throws IOException {
    URI url = URI.create(nodes.url(1));
    long leader = Long.MAX_VALUE;
    long follower = Long.MAX_VALUE;
    try (Socket socket = new Socket(InetAddress.getAllByName(url.getHost())[0], url.getPort())) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(30_000);
      var responses =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
      for (int sent = 0; sent < REQUESTS; sent++) {
        long[] leaderIds = ids(leaderThreads);
        long[] followerIds = ids(followerThreads);
        long[] leaderBefore = THREADS.getThreadAllocatedBytes(leaderIds);
        long[] followerBefore = THREADS.getThreadAllocatedBytes(followerIds);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        readSuccess(responses);
        leader = Math.min(leader, allocatedSince(leaderIds, leaderBefore));
        follower = Math.min(follower, allocatedSince(followerIds, followerBefore));
      }
    }
    return new Bytes(leader / items, follower / items);
  }

  private static long[] ids(ThreadGroup group) {
    Thread[] threads = new Thread[2 * group.activeCount()];
    return IntStream.range(0, group.enumerate(threads))
        .mapToLong(at -> threads[at].getId())
        .toArray();
  }

  /** A thread that has ended reports -1, and is left out. */
  private static long allocatedSince(long[] ids, long[] before) {
    long[] after = THREADS.getThreadAllocatedBytes(ids);
    return IntStream.range(0, ids.length)
        .mapToLong(at -> Math.max(0, after[at] - before[at]))
        .sum();
  }

  private static void readSuccess(BufferedReader responses) throws IOException {
    assertThat(responses.readLine()).startsWith("HTTP/1.1 200");
    long length = 0;
    for (String field = responses.readLine(); !field.isEmpty(); field = responses.readLine()) {
      if (field.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
        length = Long.parseLong(field.substring(field.indexOf(':') + 1).strip());
      }
    }
    assertThat(responses.skip(length)).isEqualTo(length);
  }
}
