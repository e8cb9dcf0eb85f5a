package io.quorate.replication;

import io.quorate.access.Credentials;
import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.data.Plural;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.Store;
import io.quorate.core.view.LeaderLoad;
import io.quorate.core.view.WriteReadiness;
import io.quorate.peer.convergence.Divergence;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.HealthProblem.Kind;
import io.quorate.replication.api.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists a node's problems. Runs on the core's loop. */
final class Health {

  private static final int NEARLY_FULL_PERCENT = 80;
  private static final int FULL_PERCENT = 99;
  private static final int CERTIFICATE_WARNING_DAYS = 14;

  private final NodeDriver driver;
  private final LeaderLimits limits;
  private final Credentials credentials;

  Health(NodeDriver driver, LeaderLimits limits, Credentials credentials) {
    this.driver = driver;
    this.limits = limits;
    this.credentials = credentials;
  }

  NodeStatus.Health of(PublishedRole role, long nowNanos) {
    List<HealthProblem> problems = new ArrayList<>(role.readinessProblems());
    divergence().ifPresent(problems::add);
    String comparisonReason = null;
    if (role instanceof LeaderFacade leader) {
      comparisonReason = leader.comparisons().lastReason();
      leader.comparisons().differences().all().forEach(found -> problems.add(problemOf(found)));
      checkStore(leader, problems);
      checkLoad(leader, problems, nowNanos);
      problems.addAll(leader.reports().followerProblems(nowNanos));
    }
    checkDisk(problems);
    checkCredentials(problems);
    return new NodeStatus.Health(
        driver.store().sizeBytes(),
        limits.storeBytes(),
        problems.stream().distinct().toList(),
        driver.localReplica().lastAgreementMillis(nowNanos),
        comparisonReason);
  }

  /** Present if this node's data differs from that of a majority. Any thread may call. */
  Optional<HealthProblem> divergence() {
    DifferingKeys keys = driver.localReplica().divergence();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(problemOf(Divergence.fromMajority(driver.identity().id(), keys)));
  }

  /** A client that may read the status and the events need not be allowed to see keys. */
  private HealthProblem problemOf(Divergence found) {
    return Kind.REPLICA_DIFFERS.because(
        credentials.status().authenticatesClients()
            ? found.withoutKeys() + " (GET /v1/convergence names the keys)"
            : found.withKeys());
  }

  /** Why the followers cannot confirm a default write soon. Any thread may call. */
  static List<HealthProblem> quorumProblems(WriteReadiness readiness) {
    List<HealthProblem> problems = new ArrayList<>();
    int behind = readiness.connected() - readiness.followers();
    if (readiness.lacksZones()) {
      problems.add(
          Kind.TOO_FEW_ZONES.because(
              "writes need "
                  + readiness.neededZones()
                  + " zones, and the "
                  + (behind == 0 ? "connected nodes" : "nodes that keep up")
                  + " are in "
                  + readiness.zones()));
    }
    if (readiness.lacksFollowers()) {
      problems.add(
          Kind.TOO_FEW_FOLLOWERS.because(
              "a write needs "
                  + Plural.of(readiness.neededFollowers(), "follower")
                  + ", and "
                  + Plural.of(readiness.connected(), "follower is", "followers are")
                  + " connected"
                  + (behind == 0 ? "" : ", but " + Plural.of(behind, "is behind", "are behind"))));
    }
    return problems;
  }

  private void checkStore(LeaderFacade leader, List<HealthProblem> problems) {
    Store store = driver.store();
    long percent = 100 * store.sizeBytes() / limits.storeBytes();
    if (percent >= NEARLY_FULL_PERCENT) {
      String size = "the store takes " + percent + " % of " + limits.storeBytes() + " bytes";
      boolean full = percent >= FULL_PERCENT || leader.reports().isStoreStillFull();
      problems.add(full ? Kind.STORE_FULL.because(size) : Kind.STORE_NEARLY_FULL.warning(size));
    }
    if (limits.receipts() > 0 && store.receipts().size() >= limits.receipts()) {
      problems.add(
          Kind.IDEMPOTENCY_KEYS_FULL.because(
              "writes with a new idempotency key are refused, because the limit is "
                  + limits.receipts()));
    }
  }

  private void checkLoad(LeaderFacade leader, List<HealthProblem> problems, long nowNanos) {
    LeaderLoad load = leader.reports().load();
    if (driver.core().isFullOfWrites()) {
      problems.add(
          Kind.TOO_MANY_WRITES.because(
              "pending writes have reached MAX_WAITING_WRITES or MAX_PENDING_BYTES"));
    } else if (load.overdue() >= limits.overdueWrites()) {
      problems.add(
          Kind.TOO_MANY_WRITES.because("overdue writes have reached MAX_UNCONFIRMED_WRITES"));
    }
    if (leader.reports().confirmationLagNanos(nowNanos)
        > leader.defaultTimeoutNanos() + leader.settings().maxDelayNanos()) {
      problems.add(
          Kind.WRITES_STALLED.because(
              "a write has lacked its quorum for more than WRITE_TIMEOUT_MS"));
    }
  }

  private void checkDisk(List<HealthProblem> problems) {
    if (driver.persistence().problem() == null && driver.core().state().disk().isFull()) {
      problems.add(Persistence.DISK_FULL);
    }
    driver.persistence().checkSpace(driver.store().sizeBytes()).ifPresent(problems::add);
    driver.diskHealth().problem().ifPresent(problems::add);
    problems.addAll(driver.persistence().rollbackProblems());
    if (driver.persistence().hasDamagedFiles()) {
      problems.add(Kind.DAMAGED_FILES.warning("damaged files were set aside in DATA_DIR"));
    }
  }

  private void checkCredentials(List<HealthProblem> problems) {
    Credentials.SecurityStatus access = credentials.status();
    Long days = access.daysLeft();
    if (days != null && days < CERTIFICATE_WARNING_DAYS) {
      problems.add(
          days < 0
              ? Kind.CERTIFICATE_EXPIRES.because("TLS_CERT has expired")
              : Kind.CERTIFICATE_EXPIRES.warning(
                  "TLS_CERT expires within " + Plural.of(days + 1, "day")));
    }
    access
        .problems()
        .values()
        .forEach(stale -> stale.map(Kind.CREDENTIALS_STALE::because).ifPresent(problems::add));
  }
}
