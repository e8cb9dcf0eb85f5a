package io.quorate.loadgen.grader.external;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Sets a graded store's quorum by restarting only its leader, for as long as the store allows that.
 *
 * <p>Many sound stores do not. Their followers ignore a leader that numbers its writes from 1
 * again, or register with it only once. So each restart is followed by a write that every follower
 * must show, and nothing that happens here is evidence for a verdict.
 */
final class LeaderRestart {
  /** A leader may respond before it has connected to its followers. */
  private static final int WRITE_ATTEMPTS = 5;

  private static final Duration SLACK = Duration.ofSeconds(1);

  private final TargetFile file;
  private final StoreClient client;
  private final QuorumSwitch quorumSwitch;
  private final StoreCommands commands;

  /** Whether a restart has failed, so that no more time is spent on others. */
  private boolean ruledOut;

  LeaderRestart(
      TargetFile file, StoreClient client, QuorumSwitch quorumSwitch, StoreCommands commands) {
    this.file = file;
    this.client = client;
    this.quorumSwitch = quorumSwitch;
    this.commands = commands;
  }

  /**
   * Returns whether the store now works with this quorum. If not, all its nodes need a restart.
   *
   * @param nodes the leader, then the followers that can be read
   * @throws TargetException only if the sweep is stopped
   */
  boolean trySet(int quorum, List<StoreNode> nodes) throws TargetException {
    TargetFile.Owner owner = file.owner;
    boolean allReadable = nodes.size() > file.topology().followers();
    if (ruledOut
        || !allReadable
        || owner == null
        || owner.leaderCommand().isEmpty()
        || !(file.quorum instanceof TargetFile.ByCommand by)) {
      return false;
    }
    try {
      quorumSwitch.setBy(
          new CommandTemplate(by.command().setting(), owner.leaderCommand()), quorum);
      Deadline started = Deadline.after(owner.start().plus(file.settle));
      if (nodes.get(0).awaitResponse(started) && replicatesTo(nodes)) {
        return true;
      }
    } catch (TargetException failedOrStopped) {
      client.pause(Duration.ZERO);
    }
    ruledOut = true;
    commands.print().accept("a restart of only the leader is not enough; restarting all nodes");
    return false;
  }

  private boolean replicatesTo(List<StoreNode> nodes) throws TargetException {
    Deadline enough = Deadline.after(file.settle);
    for (int attempt = 0; attempt < WRITE_ATTEMPTS && !enough.hasPassed(); attempt++) {
      String key = client.newKey();
      if (client.isConfirmed(client.await(client.write(key, Trial.VALUE), file.settle))) {
        return reaches(key, nodes);
      }
      client.pause(StoreClient.POLL);
    }
    return false;
  }

  private boolean reaches(String key, List<StoreNode> nodes) throws TargetException {
    Duration delivery = file.longestDelay().multipliedBy(nodes.size()).plus(SLACK);
    Deadline deadline = Deadline.after(Collections.min(List.of(delivery, file.settle)));
    List<StoreNode> lacking = new ArrayList<>(nodes);
    do {
      client.pause(StoreClient.POLL);
      lacking.removeIf(node -> node.has(key).orElse(false));
    } while (!lacking.isEmpty() && !deadline.hasPassed());
    return lacking.isEmpty();
  }
}
