package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A set of anonymous Linux namespaces: network, mount, PID and UTS. They have no route out of this
 * machine, and their processes exit when this JVM does.
 */
final class Namespaces implements AutoCloseable {

  private static final long EXIT_SECONDS = 60;

  /** The init process of the namespaces: a shell that runs what it reads from standard input. */
  private final Process shell;

  /**
   * @param log receives the stderr of all processes in the namespaces
   */
  Namespaces(Path log) {
    shell = Command.start(command("sh").redirectError(log.toFile()));
    run("ip link set lo up");
  }

  /** Whether this user may create namespaces. */
  static boolean areAvailable() {
    return Command.succeeds(command("true"));
  }

  private static ProcessBuilder command(String program) {
    return new ProcessBuilder(
        "unshare", "--net", "--uts", "--pid", "--mount-proc", "--kill-child", program);
  }

  /** The PID by which {@code ip} identifies the network namespace. */
  long id() {
    return shell.pid();
  }

  /** Runs a shell script in the namespaces. Every line must succeed. */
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
      shell.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
    } catch (IOException ended) {
      // The shell has already exited.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      Launcher.killTree(shell);
    }
  }
}
