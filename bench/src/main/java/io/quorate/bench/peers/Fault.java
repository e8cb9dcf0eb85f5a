package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A failure of the leader, alone or with a follower. */
public enum Fault {
  KILL_LEADER,
  KILL_LEADER_AND_FOLLOWER,
  /** SIGSTOP: the leader's connections stay open, so only its silence shows the failure. */
  FREEZE_LEADER;

  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(10);

  /** The servers that fail. Successive rounds choose different followers. */
  public List<Integer> victims(int leader, int servers, int round) {
    return switch (this) {
      case KILL_LEADER, FREEZE_LEADER -> List.of(leader);
      case KILL_LEADER_AND_FOLLOWER ->
          List.of(leader, (leader + 1 + round % (servers - 1)) % servers);
    };
  }

  /** Signals all processes at once, without waiting for any to exit. */
  public void inject(Bench bench, List<ProcessHandle> processes) throws CommandException {
    switch (this) {
      case KILL_LEADER, KILL_LEADER_AND_FOLLOWER ->
          processes.forEach(ProcessHandle::destroyForcibly);
      case FREEZE_LEADER -> freeze(bench, processes);
    }
  }

  /** Java cannot send SIGSTOP, and only the shell's own {@code kill} is installed everywhere. */
  private static void freeze(Bench bench, List<ProcessHandle> processes) throws CommandException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "kill -s STOP \"$@\"", "freeze"));
    processes.forEach(process -> command.add(Long.toString(process.pid())));
    bench.run("freeze", command, SIGNAL_TIMEOUT);
  }
}
