package io.quorate.loadgen.grader.external;

import java.util.ArrayList;
import java.util.List;

/** Another store with its current quorum, and the trial that has shown it to be up. */
final class RunningStore {
  final TargetFile file;
  final StoreClient client;
  final StoreCommands commands;
  final QuorumSwitch quorumSwitch;
  final Settler settler;
  private final LeaderRestart leaderRestart;
  private Trial trial;

  /** Sets the first quorum, and runs the trial. */
  RunningStore(
      TargetFile file,
      StoreClient client,
      StoreCommands commands,
      QuorumSwitch quorumSwitch,
      int quorum)
      throws TargetException {
    this.file = file;
    this.client = client;
    this.commands = commands;
    this.quorumSwitch = quorumSwitch;
    settler = new Settler(file, client);
    leaderRestart = new LeaderRestart(file, client, quorumSwitch, commands);
    quorumSwitch.set(quorum);
    trial = new Trial(file, client, quorumSwitch, null);
  }

  int quorum() {
    return quorumSwitch.current();
  }

  /** Sets another quorum, and repeats the trial: some stores also clear their data on a request. */
  void switchTo(int quorum) throws TargetException {
    if (quorum != quorum()) {
      if (!leaderRestart.trySet(quorum, nodes())) {
        quorumSwitch.set(quorum);
      }
      trial = new Trial(file, client, quorumSwitch, trial);
    }
  }

  Trial trial() {
    return trial;
  }

  /** The leader, then the followers that this machine can reach. */
  List<StoreNode> nodes() {
    return trial.nodes();
  }

  /** Those of the nodes that have crashed or hang. */
  List<StoreNode> silent(List<StoreNode> nodes) throws TargetException {
    Deadline deadline = Deadline.after(file.settle);
    List<StoreNode> silent = new ArrayList<>();
    for (StoreNode node : nodes) {
      if (node.staysSilent(deadline)) {
        silent.add(node);
      }
    }
    return silent;
  }

  StoreNode leader() {
    return nodes().get(0);
  }

  List<StoreNode> followers() {
    return nodes().stream().skip(1).toList();
  }
}
