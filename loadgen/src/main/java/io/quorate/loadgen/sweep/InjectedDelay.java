package io.quorate.loadgen.sweep;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.cluster.DelayRange;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The delay that the leader injects: that of its own configuration, or none for a baseline. Whoever
 * changes it must call {@link #restore} in the end.
 */
final class InjectedDelay {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(3);
  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final HttpClient client;
  private final NodeUrl leader;
  private final DelayRange injected;

  /**
   * Whether the leader may inject another delay than its own; only a 200 to restoring it clears
   * this.
   */
  private boolean altered;

  /** Whether the leader has confirmed that it injects none. */
  private boolean none;

  /**
   * @param injected the leader's own delay, which {@link #restore} sets again
   */
  InjectedDelay(HttpClient client, NodeUrl leader, DelayRange injected) {
    this.client = client;
    this.leader = leader;
    this.injected = injected;
  }

  /** Makes the leader inject this delay. Returns why that failed, or null. */
  @Nullable String set(Sweep.Delay wanted) {
    return switch (wanted) {
      case INJECTED -> restore();
      case NONE -> none ? null : setNone();
    };
  }

  private @Nullable String setNone() {
    // Even if the answer is lost, the change may be in force.
    altered = true;
    String failure = patch(new DelayRange(0, 0));
    none = failure == null;
    return failure;
  }

  /** Restores the leader's own delay, in a few attempts. Returns why that failed, or null. */
  @Nullable String restore() {
    String failure = altered ? patch(injected) : null;
    for (int again = 1; failure != null && again < ATTEMPTS; again++) {
      LockSupport.parkNanos(PAUSE.toNanos());
      failure = patch(injected);
    }
    altered = failure != null;
    none = false;
    return failure;
  }

  /** The command that a person can type to restore the delay. */
  String restoreCommand() {
    return "curl -X PATCH -H 'Content-Type: application/json' -d '"
        + json(injected)
        + "' "
        + leader
        + "/v1/config";
  }

  private @Nullable String patch(DelayRange delays) {
    String json = json(delays);
    Response answer = client.ask(leader, Request.patchJson("/v1/config", json), ANSWER_LIMIT);
    return answer.status() == Response.OK
        ? null
        : "PATCH /v1/config " + json + " of " + leader + ": " + answer.describe();
  }

  private static String json(DelayRange delays) {
    return "{\"min_delay_ms\":"
        + delays.leastMs()
        + ",\"max_delay_ms\":"
        + delays.greatestMs()
        + "}";
  }
}
