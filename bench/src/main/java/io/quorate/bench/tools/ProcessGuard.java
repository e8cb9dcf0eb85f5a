package io.quorate.bench.tools;

import java.util.ArrayList;
import java.util.List;

/**
 * Makes a third-party command exit with this process, even if this process is killed. A wrapper
 * shell terminates the command when the shell's standard input closes or the shell receives a
 * signal.
 */
final class ProcessGuard {
  /**
   * The arguments are the command. Its input is empty. The exit status is the command's. The trap
   * may run before the command has started. The first wait ends early when it runs; the second has
   * the status.
   */
  private static final String SCRIPT =
      """
      exec 3<&0
      child= ended=
      trap 'ended=yes; kill "$child" 2>/dev/null' TERM INT HUP
      "$@" 3<&- </dev/null &
      child=$!
      [ -z "$ended" ] || kill "$child" 2>/dev/null
      { while read -r line; do :; done <&3; kill "$child"; } >/dev/null 2>&1 &
      watch=$!
      exec 3<&-
      wait "$child"
      status=$?
      while kill -0 "$child" 2>/dev/null; do
        wait "$child"
        status=$?
      done
      kill "$watch" 2>/dev/null
      exit "$status"
      """;

  private ProcessGuard() {}

  /** The command that runs {@code command} under such a shell. */
  static List<String> wrap(List<String> command) {
    List<String> guarded = new ArrayList<>(List.of("sh", "-c", SCRIPT, "guard"));
    guarded.addAll(command);
    return guarded;
  }
}
