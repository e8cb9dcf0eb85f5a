package io.quorate.loadgen.play;

import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.Map;

/**
 * Lets new nodes compile their hot code before the page opens, so that its first chart shows the
 * delay and not the start of the JVMs.
 */
final class PlayWarmUp {

  private static final Duration LENGTH = Duration.ofSeconds(4);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int CONNECTIONS = 2;
  private static final int KEYS = 4;
  private static final int VALUE_BYTES = 16;

  private PlayWarmUp() {}

  /** Writes and reads without delay, then deletes the keys and injects {@code delay} again. */
  static void run(LocalCluster cluster, DelayRange delay, HttpClient client, StopSignal stop)
      throws CommandException {
    NodeUrl leader = cluster.leader();
    LinkDelays.NONE.applyOrFail(client, leader);
    client.execute(leader, TimelineRecorder.RECENT_EVENTS, TIMEOUT); // loads that route's classes
    Workload workload = Workload.uniform(1, KEYS, VALUE_BYTES);
    Traffic.Config config =
        new Traffic.Config(
            leader,
            cluster.followers(),
            CONNECTIONS,
            new Mix(0.5, Sweep.ReadFrom.BOTH),
            null,
            TIMEOUT);
    try (Traffic traffic = new Traffic(client, config, new WriteLog(workload))) {
      traffic.closedLoop(Quota.lasting(LENGTH), new PassRecording()).join();
    }
    if (stop.isRequested()) {
      throw CommandException.failed(StopSignal.STOPPED);
    }
    for (int key = 0; key < KEYS; key++) {
      client.execute(leader, Request.ofKey("DELETE", workload.keyName(key)), TIMEOUT);
    }
    new LinkDelays(delay, Map.of()).applyOrFail(client, leader);
  }
}
