package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.process.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A network, mounts, processes and a host name of their own. They have no name on this machine and
 * no route out of it, and all that is in them ends when this process does.
 */
final class Namespaces implements AutoCloseable {

  private static final long END_SECONDS = 60;

  /** The first process in them. It runs what comes on its standard input. */
  private final Process shell;

  /**
   * @param log gets the errors of all that runs in them
   */
  Namespaces(Path log) {
    shell = Command.start(command("sh").redirectError(log.toFile()));
    run("ip link set lo up");
  }

  /** Whether this user may make them. */
  static boolean arePossible() {
    return Command.succeeds(command("true"));
  }

  private static ProcessBuilder command(String program) {
    return new ProcessBuilder(
        "unshare", "--net", "--uts", "--pid", "--mount-proc", "--kill-child", program);
  }

  /** By which {@code ip} knows the network. */
  long id() {
    return shell.pid();
  }

  /** Runs lines of a shell in them, each of which must succeed. */
  void run(String script) {
    try {
      shell
          .outputWriter()
          .append("set -e; {\n" + script + "\n} </dev/null >&2; echo done\n")
          .flush();
      assertThat(shell.inputReader().readLine()).as(script).isEqualTo("done");
    } catch (IOException ended) {
      throw new UncheckedIOException(ended);
    }
  }

  @Override
  public void close() {
    try {
      shell.getOutputStream().close();
      shell.waitFor(END_SECONDS, TimeUnit.SECONDS);
    } catch (IOException ended) {
      // as wanted
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      Launcher.killTree(shell);
    }
  }
}
