package io.quorate.error;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Every value of the member {@code code}. docs/reference/errors.md is generated from these, so the
 * texts are Markdown. openapi.yaml lists the codes too. Programs depend on a released code, so its
 * name, status and meaning never change.
 */
public enum ErrorCode {
  // The request
  BAD_REQUEST(
      400,
      Applied.NO,
      Retry.NO,
      "A parameter, a header or the body is invalid",
      "Correct what `detail` names"),
  NOT_FOUND(
      404, Applied.NO, Retry.NO, "The path does not exist", "Correct the URL, or upgrade the node"),
  METHOD_NOT_ALLOWED(
      405, Applied.NO, Retry.NO, "The path does not take this method", "Use a method in `Allow`"),
  TOO_SLOW(408, Applied.NO, Retry.YES, "The request did not arrive in time", "Check the network"),
  TOO_LARGE(
      413,
      Applied.NO,
      Retry.NO,
      "The body or the batch exceeds its [limit](limits.md#requests)",
      "Send less at once"),
  RESULTS_TOO_LARGE(
      413,
      Applied.NO,
      Retry.NO,
      "The values that a batch gets exceed their limit",
      "Get fewer keys in one batch"),
  TOO_MANY_LEASED_KEYS(
      413,
      Applied.NO,
      Retry.NO,
      "The leases that a write deletes have too many keys together",
      "Delete fewer leases at once"),
  URI_TOO_LONG(414, Applied.NO, Retry.NO, "The key or the request line is too long", "Shorten it"),
  EXPECTATION_FAILED(
      417, Applied.NO, Retry.NO, "`Expect` is not `100-continue`", "Remove the header"),
  HEADERS_TOO_LARGE(
      431,
      Applied.NO,
      Retry.NO,
      "The header section is too large",
      "Send fewer or shorter headers"),
  UNSUPPORTED(
      501, Applied.NO, Retry.NO, "`Transfer-Encoding` is not `chunked`", "Send `Content-Length`"),

  // Access
  UNAUTHENTICATED(
      401,
      Applied.NO,
      Retry.NO,
      "The token is missing, unknown or revoked",
      "Send a valid [token](../operate/access.md#tokens)"),
  FORBIDDEN(
      403,
      Applied.NO,
      Retry.NO,
      "The client's role or prefix does not permit the request",
      "Use [other credentials](../operate/access.md#who-may-do-what)"),
  TLS_REQUIRED(
      426, Applied.NO, Retry.NO, "The port takes only HTTPS", "Begin the URL with `https://`"),

  // Keys and conditions
  NO_SUCH_KEY(404, Applied.NO, Retry.NO, "The key does not exist", "Treat the key as absent"),
  NO_SUCH_WRITE(
      404,
      Applied.NO,
      Retry.NO,
      "This leader does not remember the [write](retries.md#look-up-a-write)",
      "Read the key, or retry the write"),
  NOT_A_NUMBER(
      409,
      Applied.NO,
      Retry.NO,
      "An add found a value that is not a counter",
      "Put a number, or delete the key"),
  OVERFLOW(
      409,
      Applied.NO,
      Retry.NO,
      "The sum of an add does not fit into 64 bits",
      "Reset the counter"),
  LEASE_CONFLICT(
      409,
      Applied.NO,
      Retry.NO,
      "The write breaks a rule of [leases](ttl.md#leases)",
      "Change the write as `detail` says"),
  REVISION_LOST(
      410,
      Applied.NO,
      Retry.NO,
      "A restore has lost the revision in `min_version`, or at which a watch began",
      "Read again without that revision"),
  CONDITION_UNMET(
      412,
      Applied.NO,
      Retry.NO,
      "A [condition](conditions.md) does not hold",
      "Read the key, and decide again"),
  NO_SUCH_LEASE(
      412,
      Applied.NO,
      Retry.NO,
      "The write's lease has ended, or never existed",
      "Create a new lease"),
  STILL_QUEUED(
      412,
      Applied.NO,
      Retry.YES,
      "The `poll` of a [waiting write](conditions.md#wait-for-a-condition) has ended",
      "Send the write again at once, with its `ticket`"),
  CONDITION_UNCERTAIN(
      503,
      Applied.NO,
      Retry.YES,
      "An unconfirmed write conflicts with this one",
      "If it lasts, check the followers"),
  EXPIRY_UNCONFIRMED(
      503,
      Applied.NO,
      Retry.YES,
      "A value has expired, but its delete or renewal is not confirmed yet",
      "Check the followers, or read with `consistency=local`"),
  SKIPPED(
      200,
      Applied.NO,
      Retry.YES,
      "The leader has skipped this item of a [list of writes](batches.md#lists-of-writes)",
      "Send the item as a single write, which succeeds or names the cause"),

  // Idempotency keys
  SEQUENCE_SUPERSEDED(
      409,
      Applied.NO,
      Retry.NO,
      "The slot of a [sequenced write](retries.md#sequenced-writes) has a later write",
      "Send one write at a time in each slot, each with a higher `seq`"),
  SEQUENCE_EXPIRED(
      409,
      Applied.NO,
      Retry.NO,
      "The cluster may have forgotten the sequenced write",
      "If no earlier attempt is in doubt, send a new write with the time in `time_ms`"),
  SEQUENCE_AHEAD(
      409,
      Applied.NO,
      Retry.NO,
      "The time of the sequenced write is in the future",
      "If no earlier attempt is in doubt, send a new write with the time in `time_ms`"),
  SEQUENCE_UNSUPPORTED(
      409,
      Applied.NO,
      Retry.NO,
      "The cluster takes no sequenced writes at present",
      "If no earlier attempt is in doubt, use a random key"),
  IDEMPOTENCY_KEY_REUSED(
      422,
      Applied.NO,
      Retry.NO,
      "The idempotency key belongs to a different write",
      "Give each write its own key"),
  TOO_MANY_IDEMPOTENCY_KEYS(
      429,
      Applied.NO,
      Retry.YES,
      "The cluster keeps as many idempotency keys as it may",
      "Use sequenced writes, or raise `MAX_IDEMPOTENCY_KEYS`"),

  // The cluster
  REDIRECTED(
      307,
      Applied.NO,
      Retry.OTHER_NODE,
      "Another node leads, and this one does not [forward](api.md#rules-for-all-requests) the request",
      "Send the request to the leader, which `Location` names"),
  CONFLICT(
      409,
      Applied.NO,
      Retry.NO,
      "The state of the cluster does not allow this [administrative change](administration.md)",
      "Remove the cause that `detail` names"),
  INTERNAL_ERROR(
      500,
      Applied.MAYBE,
      Retry.SAME_KEY,
      "The node has met a bug",
      "Read the node's log, and report the bug"),
  STARTING(503, Applied.NO, Retry.YES, "The node is reading its data", "Wait, or use another node"),
  NOT_READY(
      503, Applied.NO, Retry.YES, "`/readyz` [fails](status.md#health-checks)", "Use another node"),
  NOT_LEADING(
      503,
      Applied.NO,
      Retry.YES,
      "No leader is known or within reach, or the leader does not serve",
      "If it lasts, start or reconnect the missing nodes"),
  NO_LEASE(
      503,
      Applied.NO,
      Retry.YES,
      "The leader's read lease was not renewed in time",
      "If it lasts, start or reconnect the missing nodes"),
  NOT_LEVEL(
      503,
      Applied.NO,
      Retry.YES,
      "The node has not caught up with its leader",
      "Wait, or use another node"),
  REMOVED(
      503,
      Applied.NO,
      Retry.OTHER_NODE,
      "The node was removed from its cluster",
      "Use another node"),
  TOO_FEW_CONNECTED(
      503,
      Applied.NO,
      Retry.YES,
      "Too few followers or zones are available for the write",
      "Start or reconnect followers, or lower `w`"),
  QUORUM_IMPOSSIBLE(
      503,
      Applied.NO,
      Retry.YES,
      "The members or the minimum write quorum have changed, and no longer allow this `w`",
      "If the retry gets 400, choose another `w`"),
  QUEUE_TIMEOUT(
      503,
      Applied.NO,
      Retry.YES,
      "The write has waited for the log, the followers, a connection to the leader or its turn. Its `timeout` has passed, or too little of it is left",
      "A retry joins the end of the queue, so give it a longer `timeout`. Check the disks and the followers, or reduce the load"),
  OUTCOME_UNKNOWN(
      503,
      Applied.MAYBE,
      Retry.SAME_KEY,
      "The leader stopped leading or responding while the write [waited](retries.md#unknown)",
      "Retry, or read the key"),
  CHANGE_UNCONFIRMED(
      503,
      Applied.MAYBE,
      Retry.NO,
      "An administrative change did not complete in time",
      "Read the status or the settings, and repeat the change if it is missing"),
  UNCONFIRMED(
      504,
      Applied.MAYBE,
      Retry.SAME_KEY,
      "The write did not [reach its quorum](retries.md#unconfirmed) in time",
      "Retry, or look the write up at `Location`"),
  NOT_REACHED(
      504,
      Applied.NO,
      Retry.YES,
      "The node did not reach `min_version` in time",
      "Read from the leader"),

  // Capacity
  TOO_MANY_WAITING(
      429,
      Applied.NO,
      Retry.YES,
      "Too many writes wait for followers, or for their conditions",
      "Check the followers, or reduce the load"),
  TOO_MANY_REQUESTS(
      429, Applied.NO, Retry.YES, "The node has too many requests in progress", "Reduce the load"),
  TOO_MANY_CONNECTIONS(
      503,
      Applied.NO,
      Retry.YES,
      "The node has no capacity for another connection",
      "Reuse connections, or raise `MAX_CONNECTIONS` or the heap"),
  BUSY(
      503,
      Applied.NO,
      Retry.YES,
      "The node runs or holds too many requests of this kind, such as snapshots or scans",
      "Wait, or use another node"),
  BODIES_FULL(
      503,
      Applied.NO,
      Retry.YES,
      "Request bodies have reached their [memory limit](limits.md#nodes)",
      "Send fewer large values at once"),
  ANSWERS_FULL(
      503,
      Applied.NO,
      Retry.YES,
      "Unread responses have reached their memory limit",
      "Find the client that does not read"),
  STORE_FULL(
      507,
      Applied.NO,
      Retry.NO,
      "The store is [full](../operate/repair.md#full-disk-or-store)",
      "Delete keys, or give all nodes more heap or `MAX_STORE_BYTES`"),
  DISK_FULL(507, Applied.NO, Retry.NO, "The leader's disk is full", "Free space on it"),

  // Watches
  GONE(
      410,
      Applied.NO,
      Retry.OTHER_NODE,
      "The node no longer has the writes that the watch needs",
      "Try the other nodes. Then [list the keys, and watch from there](listings.md#changes-while-you-list)"),
  TOO_MANY_WATCHES(
      503,
      Applied.NO,
      Retry.YES,
      "The node has `MAX_WATCHES` open watches",
      "Use another node, or raise the limit"),
  WATCH_KEYS_FULL(
      503,
      Applied.NO,
      Retry.YES,
      "The keys of open watches fill their share of the heap",
      "Watch prefixes, or increase the heap"),
  SLOW_READER(
      200,
      Applied.NO,
      Retry.YES,
      "The client reads more slowly than writes arrive",
      "Resume, and read faster or watch fewer keys"),
  STOPPING(200, Applied.NO, Retry.YES, "The node is stopping", "Resume on another node"),
  HELD_BACK(
      200,
      Applied.NO,
      Retry.NO,
      "An unconfirmed write holds back later events. The stream stays open",
      "Keep reading, and treat a copy of the keys as stale");

  /** Whether the attempt that got a code may have changed something. */
  public enum Applied {
    NO,
    MAYBE
  }

  /** Whether the same request may succeed if nobody intervenes. */
  public enum Retry {
    NO,
    YES,
    OTHER_NODE,
    SAME_KEY
  }

  private static final Map<String, ErrorCode> BY_LABEL =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(ErrorCode::label, code -> code));

  public final Applied applied;
  public final Retry retry;
  public final String cause;
  public final String remedy;

  private final int status;
  private final String label = name().toLowerCase(Locale.ROOT);

  ErrorCode(int status, Applied applied, Retry retry, String cause, String remedy) {
    this.status = status;
    this.applied = applied;
    this.retry = retry;
    this.cause = cause;
    this.remedy = remedy;
  }

  /** Empty for a code of a later release. */
  public static Optional<ErrorCode> ofLabel(String label) {
    return Optional.ofNullable(BY_LABEL.get(label));
  }

  /** The HTTP status. It is 200 for a code that occurs only within a list's result or a watch. */
  public int status() {
    return status;
  }

  /** The code as responses have it. */
  public String label() {
    return label;
  }
}
