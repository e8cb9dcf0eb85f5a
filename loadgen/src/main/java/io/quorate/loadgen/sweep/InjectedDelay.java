package io.quorate.loadgen.sweep;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.cluster.DelayRange;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The delay that the leader injects: that of its own configuration, or none for a baseline. A
 * caller that changes the delay must call {@link #restore} afterwards.
 */
final class InjectedDelay {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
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
    // Even if the response is lost, the change may have been applied.
    altered = true;
    String failure = patch(new DelayRange(0, 0));
    none = failure == null;
    return failure;
  }

  /** Restores the leader's own delay, in a few attempts. Returns why that failed, or null. */
  @Nullable String restore() {
    String failure = altered ? patch(injected) : null;
    for (int attempt = 1; failure != null && attempt < ATTEMPTS; attempt++) {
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
    Response response =
        client.execute(leader, Request.patchJson("/v1/config", json), RESPONSE_TIMEOUT);
    return response.status() == Response.OK
        ? null
        : "PATCH /v1/config " + json + " of " + leader + ": " + response.describe();
  }

  private static String json(DelayRange delays) {
    return "{\"min_delay_ms\":" + delays.minMs() + ",\"max_delay_ms\":" + delays.maxMs() + "}";
  }
}
