package io.quorate.peer.convergence;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether all replicas hold the same data.
 *
 * @param converged null when unknown; see {@code reason}
 * @param version the comparison covers all writes through this one
 * @param keys live keys of the leader
 * @param digest the leader's digest; null when it was not computed
 * @param differences up to 20 keys that differ
 * @param reason null when converged
 */
public record Convergence(
    @Nullable Boolean converged,
    long version,
    long epoch,
    long keys,
    @Nullable String digest,
    List<FollowerDigest> followers,
    List<Difference> differences,
    @Nullable String reason) {

  /**
   * One follower's result. {@code equal} is null when the follower was not compared, and {@code
   * keys} and the digest when it did not respond.
   */
  public record FollowerDigest(
      String id,
      @Nullable Long appliedVersion,
      @Nullable Long keys,
      @Nullable String digest,
      @Nullable Boolean equal) {}

  /**
   * A key that is not the same everywhere.
   *
   * @param versions maps each node's id to its {@code epoch.version} of the key, or null where it
   *     has none; the same revision on all nodes means that the bytes differ
   */
  public record Difference(String key, Map<String, @Nullable String> versions) {}
}
