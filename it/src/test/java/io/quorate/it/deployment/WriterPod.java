package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Clients in a namespace of their own that write through a Service, and never retry. */
final class WriterPod implements AutoCloseable {

  static final int CLIENTS = 4;

  /** A step ends once each client has had this many more writes confirmed. */
  private static final int SETTLING_WRITES = 20;

  record Write(long millis, String key, String outcome) {
    boolean isConfirmed() {
      return outcome.equals("200");
    }

    String client() {
      return key.substring(0, key.lastIndexOf('-'));
    }
  }

  private final Kubernetes home = new Kubernetes();

  /** How many writes belong to earlier steps. */
  private int reported;

  /**
   * Starts the clients.
   *
   * @param ca a PEM file in Base64; empty for plain HTTP
   */
  void start(String url, String ca, String token, Path files) throws IOException {
    String program;
    try (InputStream in = ServiceWriter.class.getResourceAsStream("ServiceWriter.class")) {
      program = Base64.getEncoder().encodeToString(in.readAllBytes());
    }
    String manifest =
        String.format(
            Locale.ROOT,
            """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: writer}
      binaryData: {ServiceWriter.class: %s}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: writer}
      spec:
        restartPolicy: Never
        terminationGracePeriodSeconds: 1
        volumes: [{name: class, configMap: {name: writer}}]
        containers:
          - name: writer
            image: "%s"
            imagePullPolicy: IfNotPresent
            command: [java, -Xmx64m, "-XX:TieredStopAtLevel=1", -cp, /classes, %s]
            env: [{name: URL, value: "%s"}, {name: CA, value: "%s"}, {name: TOKEN, value: "%s"}]
            resources: {requests: {cpu: 100m}}
            volumeMounts: [{name: class, mountPath: /classes/io/quorate/it/deployment}]
      """,
            program,
            Kubernetes.IMAGE,
            ServiceWriter.class.getName(),
            url,
            ca,
            token);
    home.await("serviceaccount/default", ".metadata.name", "default");
    home.run(
        "create",
        "--filename",
        Files.writeString(files.resolve("writer.yaml"), manifest).toString());
    home.await("pod/writer", ".status.phase", "Running");
  }

  String namespace() {
    return home.namespace();
  }

  boolean resolves(String host) {
    return Command.succeeds(home.command("exec", "writer", "--", "getent", "hosts", host));
  }

  /**
   * Runs a step, prints its effect on the clients, and returns the writes that have failed since
   * the last step.
   */
  List<Write> failuresDuring(String name, Runnable step) {
    step.run();
    int ended = writes().size();
    Eventually.asserted(
        Kubernetes.WAIT_LIMIT,
        () ->
            assertThat(
                    writes().stream()
                        .skip(ended)
                        .filter(Write::isConfirmed)
                        .collect(Collectors.groupingBy(Write::client, Collectors.counting()))
                        .values())
                .hasSize(CLIENTS)
                .allMatch(count -> count >= SETTLING_WRITES));
    List<Write> writes = writes().stream().skip(reported).toList();
    reported += writes.size();
    List<Write> failed = writes.stream().filter(write -> !write.isConfirmed()).toList();
    System.out.printf(
        Locale.ROOT,
        "%s: %d of %d writes failed, the longest gap of a client was %d ms%n",
        name,
        failed.size(),
        writes.size(),
        longestGapMillis(writes));
    failed.stream()
        .map(Write::outcome)
        .distinct()
        .forEach(outcome -> System.out.println("  " + outcome));
    return failed;
  }

  private static long longestGapMillis(List<Write> writes) {
    Map<String, Long> previous = new HashMap<>();
    long longest = 0;
    for (Write write : writes) {
      long since = previous.computeIfAbsent(write.client(), first -> write.millis());
      if (write.isConfirmed()) {
        longest = Math.max(longest, write.millis() - since);
        previous.put(write.client(), write.millis());
      }
    }
    return longest;
  }

  /** Stops the clients, and returns the keys that were confirmed until just before. */
  List<String> stop() {
    List<String> keys = confirmedKeys();
    home.run("delete", "pod", "writer");
    return keys;
  }

  List<String> confirmedKeys() {
    return writes().stream().filter(Write::isConfirmed).map(Write::key).toList();
  }

  /** Asserts that the cluster of this pod has these keys, with the values that were written. */
  static void assertStored(List<String> keys, Kubernetes cluster, String pod) {
    Set<String> stored =
        cluster
            .run("exec", pod, "--container=node", "--", "quorate", "list", "--values")
            .lines()
            .collect(Collectors.toSet());
    assertThat(keys)
        .isNotEmpty()
        .filteredOn(key -> !stored.contains(key + "\t" + key))
        .as("lost writes")
        .isEmpty();
    System.out.println("none of " + keys.size() + " confirmed writes was lost");
  }

  private List<Write> writes() {
    return home.run("logs", "writer")
        .lines()
        .map(line -> line.split(" ", 3))
        .map(fields -> new Write(Long.parseLong(fields[0]), fields[1], fields[2]))
        .toList();
  }

  @Override
  public void close() {
    home.close();
  }
}
