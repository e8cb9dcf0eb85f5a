package io.quorate.node;

import static org.awaitility.Awaitility.await;

import io.quorate.access.TestAuthority;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;

/**
 * A leader and two followers with disks and certificates, in this process. The nodes also accept
 * plain HTTP.
 */
final class SmallCluster implements AutoCloseable {

  private final LocalNodes nodes = new LocalNodes();
  private final Path disks;
  private int started;

  /** Starts the nodes, and waits until both followers can confirm writes. */
  SmallCluster(Path disks) throws Exception {
    this(disks, Map.of());
  }

  /** The same, with these further variables on every node. */
  SmallCluster(Path disks, Map<String, String> variables) throws Exception {
    this.disks = disks;
    variables.forEach(nodes::set);
    new TestAuthority("small").write(disks, "small");
    NodeRuntime one = start("ROLE", "follower");
    NodeRuntime two = start("ROLE", "follower");
    start("ROLE", "leader", "FOLLOWER_URLS", one.url() + "," + two.url(), "WRITE_QUORUM", "2");
    await().until(() -> get(leader(), "/readyz").statusCode() == 200);
    await().until(() -> get(follower(), "/readyz").statusCode() == 200);
    await().until(() -> get(leader(), "/v1/status").body().split("\"streaming\"", -1).length == 3);
  }

  private NodeRuntime start(String... variables) throws Exception {
    return nodes
        .set("DATA_DIR", disks.resolve("node-" + started++).toString())
        .set("ZONE", "zone-" + started)
        .set("EVENT_LOOPS", "3")
        .set("LEASE_MS", "10000") // no election on a busy machine
        .set("MAX_VALUE_BYTES", "1000")
        .set("SEGMENT_BYTES", "4194304")
        .set("TLS", "optional")
        .set("TLS_CERT", disks.resolve("cert.pem").toString())
        .set("TLS_KEY", disks.resolve("key.pem").toString())
        .start(variables);
  }

  String leader() {
    return nodes.url(2);
  }

  /** The URL of the first follower. */
  String follower() {
    return nodes.url(0);
  }

  HttpResponse<String> get(String node, String path, String... headers) throws Exception {
    return send("GET", node, path, "", headers);
  }

  HttpResponse<String> send(String method, String node, String path, String body, String... headers)
      throws IOException, InterruptedException {
    return nodes.send(method, node + path, body, headers);
  }

  Scrape scrape(String node) throws Exception {
    return Scrape.of(get(node, "/metrics").body());
  }

  @Override
  public void close() {
    nodes.close();
  }
}
