package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.ClassCache;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Unchecked;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Interrupts restores, starts a node on what they leave, and repeats them. */
record Restores(Nodes nodes, BackupFolder folder, Ledger ledger, SplittableRandom random) {

  /** How a restore is interrupted. */
  enum Interruption {
    KILLED_ON_A_FOLDER,
    KILLED_ON_A_PIPE,
    /** The sender stops, as when an SSH connection is lost. */
    PIPE_ENDS
  }

  private static final int MAX_KILL_DELAY_MILLIS = 100;

  /** The keys in a data directory that no node has opened. */
  static Map<String, Value> stateIn(Path directory) {
    return States.exportedBy(Commands.offline("export", "--from", saveAsFile(directory)));
  }

  private static Path saveAsFile(Path directory) {
    Path file = Path.of(directory + ".snapshot");
    Commands.offline("backup", "--data-dir", directory, file).printedWith(0);
    return file;
  }

  /** The node must refuse to start, or serve the whole state. */
  void check(Interruption interruption, Revision revision, Path directory) {
    Path first = Path.of(directory + ".first");
    Revision printed = folder.restore(revision, first);
    assertThat(printed).isLessThanOrEqualTo(revision);
    interrupt(interruption, printed, saveAsFile(first), directory);

    String name = nodes.directory().relativize(directory).toString().replace('/', '-');
    ProcessNode node =
        nodes.unstarted(name, SingleNode.PLAN.nodeVariables(), new DiskDirectory(directory));
    boolean started = tryStart(node);
    System.out.println(interruption + ": the node " + (started ? "started" : "refused to start"));
    if (!started) {
      assertThat(node.awaitExit()).isOne();
      assertThat(node.printedSinceStart()).contains("run the restore again");
      assertThat(folder.restore(printed, directory)).isEqualTo(printed);
      node.start();
    }
    ledger.assertRestoredStateAt(revision, States.servedBy(node));
    node.kill();
  }

  private static boolean tryStart(ProcessNode node) {
    try {
      node.start();
      return true;
    } catch (AssertionError exited) {
      return false;
    }
  }

  private void interrupt(Interruption interruption, Revision revision, Path file, Path directory) {
    List<String> command = new ArrayList<>(List.of(Jars.java(), "-Xmx128m"));
    command.addAll(ClassCache.options(Jars.SERVER));
    command.addAll(List.of("-jar", Jars.SERVER.toString(), "restore"));
    command.addAll(List.of("--data-dir", directory.toString()));
    boolean piped = interruption != Interruption.KILLED_ON_A_FOLDER;
    command.addAll(
        piped ? List.of("-") : List.of(folder.path().toString(), "--at", revision.toString()));
    Process restore =
        Command.start(
            Jars.builder(command, Map.of())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(Path.of(directory + ".out").toFile())));
    if (piped) {
      byte[] bytes = Unchecked.get(() -> Files.readAllBytes(file));
      int length = (int) (random.nextDouble() * bytes.length);
      Unchecked.run(() -> restore.getOutputStream().write(bytes, 0, length));
      Unchecked.run(() -> restore.getOutputStream().flush());
    }
    if (interruption == Interruption.PIPE_ENDS) {
      Unchecked.run(() -> restore.getOutputStream().close());
    } else {
      Eventually.asserted(
          () -> assertThat(directory).isDirectoryContaining(each -> !each.endsWith("lock")));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(MAX_KILL_DELAY_MILLIS)));
      restore.destroyForcibly();
    }
    Eventually.asserted(() -> assertThat(restore.isAlive()).as("the restore runs").isFalse());
    if (piped) {
      assertThat(restore.exitValue()).as("the status after half a file").isNotZero();
    }
  }
}
