package io.quorate.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import io.quorate.it.support.workload.LoadThreads;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The Java, Python and TypeScript clients of the last release, each in its own process. Each one
 * increments and reads its own counter, so a call that fails, is lost or is applied twice shows.
 */
final class ReleasedClients implements AutoCloseable {

  /** Takes the same lines as the release's drivers for Python and TypeScript. */
  private static final String JAVA_DRIVER =
      """
      import io.quorate.client.*;
      import java.time.Duration;
      import java.util.Scanner;

      class Driver {
        public static void main(String[] arguments) {
          QuorateClient client =
              QuorateClient.builder(arguments[0].split(",")).timeout(Duration.ofMinutes(1)).build();
          for (Scanner input = new Scanner(System.in); input.hasNext(); ) {
            String command = input.next();
            String key = input.next();
            if (command.equals("increment")) {
              System.out.println(client.increment(key, 1));
            } else {
              KeyValue entry = client.get(key).orElseThrow();
              System.out.println(entry.revision() + " " + entry.text());
            }
          }
        }
      }
      """;

  private static final int INCREMENTS_PER_STAGE = 20;

  /** Between two increments. Without it, the clients starve the nodes that restart. */
  private static final long PAUSE_NANOS = 20_000_000;

  private record Counter(String language, Process driver, AtomicLong value) {

    void increment() {
      String expected = Long.toString(value.get() + 1);
      assertThat(call("increment")).as("sum in %s", language).isEqualTo(expected);
      assertThat(call("get")).as("read in %s", language).endsWith(" " + expected);
      value.incrementAndGet();
    }

    private String call(String command) {
      return Unchecked.get(
          () -> {
            driver.outputWriter(UTF_8).append(command + " counter/" + language + "\n").flush();
            return String.valueOf(driver.inputReader(UTF_8).readLine());
          });
    }
  }

  private final List<Counter> counters = new ArrayList<>();
  private final LoadThreads threads = new LoadThreads();

  /** Leaves TypeScript out unless today's client is built, whose compiler it needs. */
  ReleasedClients(Cluster cluster, Path folder) throws IOException {
    String urls = cluster.nodes().stream().map(NodeHandle::url).collect(Collectors.joining(","));
    Workspace release = Workspace.withOwnClients(Releases.LAST, folder);
    if (release.hasTypeScript()) {
      Path source = folder.resolve("typescript/test/fault-driver.ts");
      Command compiler = release.compileTypeScript("driver", List.of(source));
      assertThat(compiler.status()).as("%s", compiler.printed()).isZero();
      start("typescript", release.node("build/test/fault-driver.js", urls));
    }
    start("python", release.python("python/tests/driver.py", "blocking", urls));
    Path source = release.write("Driver.java", JAVA_DRIVER);
    start("java", release.java(release.classPath(), source.toString(), urls));
  }

  private void start(String language, ProcessBuilder driver) {
    Process process = Command.start(driver.redirectError(Redirect.INHERIT));
    Counter counter = new Counter(language, process, new AtomicLong());
    counters.add(counter);
    threads.start(
        () -> {
          try {
            while (!threads.isStopping()) {
              counter.increment();
              LockSupport.parkNanos(PAUSE_NANOS);
            }
          } finally {
            threads.requestStop();
          }
        });
  }

  /** Waits until each client has counted further. Fails if a client has failed. */
  void awaitProgress() {
    for (Counter counter : counters) {
      long target = counter.value().get() + INCREMENTS_PER_STAGE;
      Eventually.asserted(
          () ->
              assertThat(threads.isStopping() || counter.value().get() >= target)
                  .as("progress in %s", counter.language())
                  .isTrue());
    }
    if (threads.isStopping()) {
      stop();
    }
  }

  /** Fails if a client has failed. */
  void stop() {
    threads.requestStop();
    threads.await(Duration.ofMinutes(2));
  }

  @Override
  public void close() {
    threads.close();
    counters.forEach(counter -> counter.driver().destroyForcibly());
  }
}
