package io.quorate.bench.publish;

import io.quorate.bench.results.Versions;
import java.util.List;
import java.util.Map;

/** Names the measured versions of the systems that the README compares Quorate with. */
final class PeerVersions {
  /** A system, and the tool under which {@code bench.json} records its version. */
  private record Peer(String name, String tool) {}

  private static final List<Peer> PEERS =
      List.of(
          new Peer("Valkey", "valkey-server"),
          new Peer("etcd", "etcd"),
          new Peer("ZooKeeper", Versions.ZOOKEEPER));

  /** The years of releases that are so old that a reader should know. No tool reports its year. */
  private static final Map<String, Integer> YEARS = Map.of("etcd 3.4.16", 2021);

  private PeerVersions() {}

  /**
   * @throws IllegalArgumentException if the run lacks a version
   */
  static String sentence(PublishedRun run) {
    List<String> releases =
        PEERS.stream().map(peer -> withYear(peer.name() + " " + run.version(peer.tool()))).toList();
    int last = releases.size() - 1;
    return "The other systems are "
        + String.join(", ", releases.subList(0, last))
        + " and "
        + releases.get(last)
        + ".";
  }

  private static String withYear(String release) {
    Integer year = YEARS.get(release);
    return year == null ? release : release + " (from " + year + ")";
  }
}
