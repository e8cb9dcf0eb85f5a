package io.quorate.loadgen;

import io.quorate.loadgen.engine.FakeNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A process that starts like a node. Its WRITE_QUORUM selects a fault. */
public final class FakeNodeMain {
  /** A leader with this quorum exits at once, like one whose port is taken. */
  public static final String REFUSING = "0";

  /** A leader with this quorum is ready, and does not respond to status requests. */
  public static final String SILENT = "1";

  /**
   * With this quorum, the last of three nodes leads and the first one follows, whatever their ROLE.
   */
  public static final String LED_LAST = "2";

  private FakeNodeMain() {}

  /** Listens, and exits when its standard input closes. */
  public static void main(String[] args) throws IOException {
    if (REFUSING.equals(System.getenv("WRITE_QUORUM"))) {
      System.out.println("port 4711 is in use");
      System.exit(1);
    }
    String urls = System.getenv("FOLLOWER_URLS");
    FakeNode node;
    boolean elsewhere = LED_LAST.equals(System.getenv("WRITE_QUORUM"));
    boolean last = String.valueOf(System.getenv("DATA_DIR")).endsWith("node-2");
    if (elsewhere && last) {
      node = FakeNode.leader(FakeNode.follower(), FakeNode.follower());
    } else if (urls == null || elsewhere) {
      node = FakeNode.follower();
    } else {
      FakeNode[] followers =
          Arrays.stream(urls.split(",")).map(url -> FakeNode.follower()).toArray(FakeNode[]::new);
      node = FakeNode.leader(followers);
      if (SILENT.equals(System.getenv("WRITE_QUORUM"))) {
        node.status = FakeNode.NO_RESPONSE;
      }
    }
    System.out.println("it is listening on " + node.url());
    System.out.println("NODE_ID is " + System.getenv("NODE_ID"));
    System.out.println("MIN_DELAY_MS is " + System.getenv("MIN_DELAY_MS"));
    System.out.println("MAX_DELAY_MS is " + System.getenv("MAX_DELAY_MS"));
    System.out.println("DATA_DIR is " + System.getenv("DATA_DIR"));
    System.out.println("FSYNC is " + System.getenv("FSYNC"));
    byte[] untilClosed = System.in.readAllBytes();
    System.out.println(new String(untilClosed, StandardCharsets.UTF_8));
    System.exit(0);
  }
}
