package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.grader.verdict.Probe;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds out whether a command's quorum reaches a store that waits for all followers. Timing cannot
 * tell that mistake from a correct store whose quorum is the constant N.
 */
final class SettingExperiment {
  private static final Pattern QUORUM_FIELD =
      Pattern.compile("(?i)\"(?:\\w*(?:quorum|required|needed)\\w*|w)\" ?: ?\"?(\\d{1,9})");

  /** How much longer than {@code settle} a store gets to start; it may refuse the quorum. */
  private static final Duration START = Duration.ofSeconds(15);

  private static final int WRITES = 3;

  private SettingExperiment() {}

  /** Whether the leader's responses name each quorum that was set, with or without the leader. */
  static boolean isEchoed(List<Probe> probes) {
    return Probe.byQuorum(probes).size() > 1
        && IntStream.of(0, 1)
            .anyMatch(
                leader -> probes.stream().allMatch(probe -> names(probe, probe.quorum() + leader)));
  }

  private static boolean names(Probe probe, int quorum) {
    return QUORUM_FIELD
        .matcher(probe.response())
        .results()
        .anyMatch(field -> Integer.parseInt(field.group(1)) == quorum);
  }

  /**
   * Sets a quorum of N+1. A store that gets the setting then confirms nothing, or does not start.
   */
  static boolean refusesImpossibleQuorum(RunningStore store, TargetFile.ByCommand by)
      throws TargetException {
    StoreClient client = store.client;
    int before = store.quorum();
    try {
      store.quorumSwitch.set(store.file.topology().followers() + 1);
      Deadline started =
          Deadline.after(
              store.file.settle.plus(START).plusSeconds((long) store.file.restartSeconds()));
      for (StoreNode node : store.nodes()) {
        while (!node.responds(START) && !started.hasPassed()) {
          store.quorumSwitch.checkRunning();
          client.pause(StoreClient.POLL);
        }
      }
      // Followers that this machine cannot reach may still be starting.
      Deadline patience = Deadline.after(store.file.settle);
      for (int sent = 0; sent < WRITES || !patience.hasPassed(); sent++) {
        if (client.isConfirmed(
            client.await(client.write(client.newKey(), TextValues.label(1)), store.file.settle))) {
          return false;
        }
        client.pause(StoreClient.POLL);
      }
      return true;
    } catch (TargetException refusedOrStopped) {
      client.pause(StoreClient.POLL);
      return true;
    } finally {
      if (!by.foreground() && store.quorum() != before) {
        store.quorumSwitch.restore(by.command(), before);
      }
    }
  }
}
