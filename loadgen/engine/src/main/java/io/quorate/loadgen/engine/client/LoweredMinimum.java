package io.quorate.loadgen.engine.client;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import java.time.Duration;

/**
 * Undoes a side effect of measuring: writes with a small {@code w} lower an automatic minimum write
 * quorum for some seconds, during which fewer nodes may fail.
 */
public final class LoweredMinimum {

  private static final String PATCH = "{\"min_write_quorum\":\"auto\"}";
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(12);

  private LoweredMinimum() {}

  /**
   * Raises the minimum again if it has been lowered since {@code before}, and says so if that
   * fails.
   *
   * @param before the leader and its status when the measurement began
   */
  public static void raise(HttpClient client, LeaderSearch.Found before, CommandContext context) {
    if (!before.status().minimumMode().equals("automatic")) {
      return;
    }
    NodeUrl leader =
        new LeaderChangeDetector(new LeaderSearch(client, context.stop()), before).currentLeader();
    NodeStatus now = new StatusReader(client).status(leader);
    if (now == null || !now.minimumMode().equals("lowered")) {
      return;
    }
    Response response =
        client.execute(leader, Request.patchJson("/v1/config", PATCH), RESPONSE_TIMEOUT);
    if (response.status() != Response.OK) {
      context
          .out()
          .println(
              "the minimum write quorum is lowered to "
                  + now.minWriteQuorum()
                  + ", and rises by itself in five seconds; raising it now failed: "
                  + response.describe());
    }
  }
}
