package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.Eventually;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The confirmed writes of the strains, which are too large or too many for a history. Thread-safe.
 */
final class Ledger {

  private record Confirmed(Revision revision, int valueHash) {}

  /** The newest confirmed write of each key that is overwritten, and never deleted. */
  private final Map<String, Confirmed> newest = new ConcurrentHashMap<>();

  /** The hashes of the values of keys that are not written again; empty after a delete. */
  private final Map<String, Optional<Integer>> finalHashes = new ConcurrentHashMap<>();

  /** Records a confirmed put. Later puts, confirmed or not, may replace its value. */
  void recordOverwrite(String key, String value, WriteResult result) {
    recordOverwrite(key, value, new Revision(result.epoch(), result.version()));
  }

  void recordOverwrite(String key, String value, Revision revision) {
    newest.merge(
        key,
        new Confirmed(revision, value.hashCode()),
        (known, other) -> known.revision().compareTo(other.revision()) > 0 ? known : other);
  }

  /** Records the last write of a key, which was confirmed: a put, or else a delete. */
  void recordFinalValue(String key, Optional<String> value) {
    finalHashes.put(key, value.map(String::hashCode));
  }

  void forgetFinalValues() {
    finalHashes.clear();
  }

  /** Reads every key from each node. The nodes must have converged. */
  void assertHeldBy(List<? extends NodeAddress> nodes) {
    nodes.parallelStream().forEach(this::assertHeldBy);
  }

  private void assertHeldBy(NodeAddress node) {
    newest.forEach(
        (key, write) ->
            check(node, key, read(node, key).filter(found -> covers(found, write)).isPresent()));
    finalHashes.forEach(
        (key, hash) ->
            check(node, key, read(node, key).map(found -> found.value().hashCode()).equals(hash)));
  }

  private static boolean covers(VersionedValue found, Confirmed write) {
    int order = found.revision().compareTo(write.revision());
    return order > 0 || (order == 0 && found.value().hashCode() == write.valueHash());
  }

  /** Retries a 503, because a busy machine may cause an election at any time. */
  private static Optional<VersionedValue> read(NodeAddress node, String key) {
    Response response = node.client().read(key, "consistency=local");
    if (response.status() == 503) {
      response =
          Eventually.present(
              node.name() + " serves a read of " + key,
              () -> {
                Response retried = node.client().read(key, "consistency=local");
                return retried.status() == 503 ? null : retried;
              });
    }
    return VersionedValue.of(response);
  }

  private static void check(NodeAddress node, String key, boolean held) {
    assertThat(held)
        .withFailMessage("%s has lost the confirmed write of %s", node.name(), key)
        .isTrue();
  }
}
