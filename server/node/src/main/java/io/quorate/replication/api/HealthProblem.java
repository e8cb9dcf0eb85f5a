package io.quorate.replication.api;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Something that an operator should fix. Readiness, the status, the metrics, the page and the log
 * all report these.
 *
 * @param detail what is wrong, with names and numbers
 * @param remedy what to do; usually that of the kind
 * @param warning whether the cluster still works in full, so that checks of its health pass
 * @param follower the ID of the follower that is unavailable; null for other kinds
 */
public record HealthProblem(
    Kind kind, String detail, String remedy, boolean warning, @Nullable String follower) {

  /** For a follower that knows of no cluster, and so cannot be promoted. */
  public static final String NO_CLUSTER_REMEDY =
      "start or reconnect its leader, or restart this node with ROLE=leader to run it alone";

  /** Every kind has a row in docs/operate/repair.md, and an alert. */
  public enum Kind {
    NO_LEADER(true, "start or reconnect the missing nodes; with FAILOVER=manual, promote one"),
    LEASE_EXPIRED(true, "start or reconnect the missing nodes"),
    TOO_FEW_FOLLOWERS(true, "start or reconnect followers, or lower write_quorum"),
    TOO_FEW_ZONES(true, "start or reconnect nodes in other zones, or lower write_zones"),
    FOLLOWER_UNAVAILABLE(true, "start or repair that node, or remove it if it is gone for good"),
    FOLLOWERS_LAG(
        true,
        "reduce the load; if the leader's own network or CPU is the slow part, move the leadership"
            + " with switchover"),
    NOT_FOLLOWING(true, "if this lasts, check the network between this node and its leader"),
    REPLICA_DIFFERS(
        false,
        "read those keys on each node, then rebuild the wrong one, keeping a copy of its DATA_DIR"),
    REMOVED(false, "stop this node, or add it again"),
    DISK_NEARLY_FULL(false, "free space on it, or enlarge it"),
    DISK_FULL(false, "free space on it"),
    DISK_SLOW(false, "check the disk and what else uses it, or replace it"),
    FILES_DELETED(
        false, "unless other nodes have the data, save GET /v1/snapshot before a restart"),
    DAMAGED_FILES(false, "check the disk, then delete them"),
    WRITES_ROLLED_BACK(false, "review the file, apply it with quorate import, then remove it"),
    STORE_NEARLY_FULL(false, "delete keys, or give all nodes more heap or MAX_STORE_BYTES"),
    STORE_FULL(false, "delete keys, or give all nodes more heap or MAX_STORE_BYTES"),
    WRITES_STALLED(true, "check the disks and the network of the leader and its followers"),
    TOO_MANY_WRITES(true, "check the followers, reduce the load, or raise that limit"),
    IDEMPOTENCY_KEYS_FULL(false, "raise MAX_IDEMPOTENCY_KEYS, or lower IDEMPOTENCY_MS"),
    CERTIFICATE_EXPIRES(false, "renew it"),
    CREDENTIALS_STALE(false, "correct the file; until then, nothing new in it takes effect");

    private final boolean oftenBrief;
    private final String remedy;

    Kind(boolean oftenBrief, String remedy) {
      this.oftenBrief = oftenBrief;
      this.remedy = remedy;
    }

    /** Whether a start, an election or a burst of writes can cause the problem for a moment. */
    public boolean isOftenBrief() {
      return oftenBrief;
    }

    public String remedy() {
      return remedy;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    public HealthProblem because(String detail) {
      return new HealthProblem(this, detail, remedy, false, null);
    }

    public HealthProblem warning(String detail) {
      return new HealthProblem(this, detail, remedy, true, null);
    }
  }

  public HealthProblem withRemedy(String other) {
    return new HealthProblem(kind, detail, other, warning, follower);
  }

  public HealthProblem withFollower(String id) {
    return new HealthProblem(kind, detail, remedy, warning, id);
  }

  /** The detail and the remedy. */
  public String text() {
    return detail + "; " + remedy;
  }
}
