package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options, class cache and environment with which the launcher starts Java. */
@Tag("soak")
final class JvmOptionsIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;
  private Installation quorate;

  @BeforeEach
  void unpack() throws IOException {
    quorate = new Installation(directory);
    quorate.set("LIB", quorate.home().resolve("lib").toString());
    quorate.set("HOME", directory.toString());
  }

  private void createBuiltCheckout() throws IOException {
    Checkout checkout = new Checkout(directory.resolve("lab"), directory.resolve("java"));
    for (Path jar : List.of(checkout.jar(), checkout.root().resolve("cli/target/quorate.jar"))) {
      Files.createDirectories(jar.getParent());
      Files.copy(quorate.home().resolve("lib/quorate.jar"), jar);
      Files.createFile(Path.of(jar + ".built"));
    }
  }

  /** Java here takes every machine for a server, and so selects G1 by itself, as Java 27 does. */
  @ParameterizedTest
  @CsvSource({
    "node, MAX_VALUE_BYTES=1048576 JDK_JAVA_OPTIONS=\"@large -Xmx1g\", +UseG1GC",
    "node, MAX_VALUE_BYTES=many JDK_JAVA_OPTIONS=@large, +UseG1GC",
    "node, JDK_JAVA_OPTIONS=\"@large -XX:MaxRAM=1700m\", +UseSerialGC",
    "node, JDK_JAVA_OPTIONS=\"@large -XX:ActiveProcessorCount=1\", +UseSerialGC",
    "node, JAVA_TOOL_OPTIONS=\"-XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=30\", MinHeapFreeRatio=10",
    "sweep, JAVA_TOOL_OPTIONS=\"-Xminf0.1 -Xmaxf0.3\", MinHeapFreeRatio=10",
    "node, JDK_JAVA_OPTIONS=\"@parallel -XX:InitialTenuringThreshold=5\", InitialTenuringThreshold=5",
    "node, JDK_JAVA_OPTIONS=\"@large -XX:MaxGCPauseMillis=20 -XX:GCPauseIntervalMillis=40\", MaxGCPauseMillis=20",
    "node, _JAVA_OPTIONS=-XX:MinHeapSize=128m, MinHeapSize=134217728",
    "node, _JAVA_OPTIONS=-XX:InitialHeapSize=32m, InitialHeapSize=33554432",
    "node, MAX_VALUE_BYTES=1048577, +UseSerialGC",
    "node, JAVA_TOOL_OPTIONS=-Xmx524288K, +UseSerialGC",
    "node, JAVA_TOOL_OPTIONS=-Xmx2g _JAVA_OPTIONS=-XX:MaxHeapSize=50000000, +UseSerialGC",
    "node, JAVA_TOOL_OPTIONS=-Xmx512m JDK_JAVA_OPTIONS=@parallel, +UseParallelGC",
    "get, JAVA_TOOL_OPTIONS=\"-XX:+UseG1GC -Xlog:gc -verbose:gc\", +UseSerialGC",
    "sweep, JAVA_TOOL_OPTIONS=-XX:+UseZGC _JAVA_OPTIONS=-XX:+UseG1GC, +UseSerialGC",
    "backup, JDK_JAVA_OPTIONS=\"@parallel -XX:MaxRAM=512m\", MaxHeapSize=402653184"
  })
  void javaStartsWhateverTheEnvironmentSetsAndPrintsNothingOnStandardOutput(
      String command, String variables, String flag) {
    String script =
        """
        echo -XX:+UseParallelGC >parallel
        echo -XX:ActiveProcessorCount=2 -XX:MaxRAM=1792m >large
        echo -XX:+AlwaysActAsServerClassMachine -XX:+PrintCommandLineFlags --dry-run >>"$LIB/output.options"
        """;
    assertThat(quorate.output(script + variables + " quorate " + command + " -h >out"))
        .contains("-XX:" + flag);
    assertThat(directory.resolve("out")).isEmptyFile();
  }

  @ParameterizedTest
  @CsvSource({"sweep @flags, sweep @flags u", "node status, status u", "node backup f, backup f"})
  void entryPointOfTheImageKeepsTheDefaultsOfItsJar(String given, String run) throws IOException {
    String script = Files.readString(Path.of("../docker/entrypoint"));
    quorate.set(
        "SCRIPT", script.strip().replace("/opt/quorate/bin/quorate", "echo") + " $QUORATE_URL");
    assertThat(quorate.output("DATA_DIR=d QUORATE_URL=u sh -c \"$SCRIPT\" - " + given).strip())
        .isEqualTo(run);
  }

  @Test
  void emptyVariablesTakeTheDefaultsOfTheImage() throws IOException {
    String script = Files.readString(Path.of("../docker/entrypoint"));
    quorate.set("SCRIPT", script.replace("/opt/quorate/bin/quorate", "env #"));
    assertThat(quorate.output("DATA_DIR= BIND_ADDRESS= sh -c \"$SCRIPT\" - node").lines())
        .contains("DATA_DIR=/var/lib/quorate", "BIND_ADDRESS=0.0.0.0");
  }

  @Test
  void partlyInstalledLocaleKeepsArgumentsIntact() {
    quorate.output(
        "LC_ALL= LANG=C.UTF-8 LC_TIME=xx_XX quorate token a read $'\\xc3\\xbc' | grep $'\\xc3\\xbc'");
  }

  @Test
  void jobUnderLockGetsTheEnvironmentUnchanged() throws IOException {
    quorate.set("QUORATE_URL", nodes.processes(ClusterPlan.of(1)).leader().url());
    createBuiltCheckout();
    quorate.output(
        """
        set -e
        job() { :; }; export -f job
        with() { env -u PWD lib=1 options=2 java=3 root=4 self=5 CDPATH=/ OLDPWD=/none IFS=: a.b=c LC_ALL= "$@" | sort; }
        for program in quorate lab/quorate; do
          diff <(with env) <(with "$program" lock job -- env | grep -Ev '^QUORATE_(FENCING|LOCK)')
        done
        """);
  }

  @Test
  void classCacheIsMadeOnceForEachJarAndOnlyWhereNobodyElseCanWrite() throws IOException {
    Files.writeString(quorate.home().resolve("lib/train"), "echo \"$1\"");
    String cache =
        "sh \"$LIB/class-cache\" nodes \"$JAVA_HOME/bin/java\" \"$LIB/quorate.jar\" \"$LIB/node.options\" ";
    assertThat(quorate.output(cache)).contains("preparing");
    assertThat(quorate.output(cache)).contains("quorate.jar.cache/").doesNotContain("preparing");
    assertThat(quorate.output("echo >>\"$LIB/quorate.jar\"; " + cache)).contains("preparing");

    quorate.output("chmod g+w \"$LIB/quorate.jar.cache\"");
    assertThat(quorate.output(cache + ProcessHandle.current().pid()))
        .as("a node does not wait")
        .isEmpty();
    Eventually.asserted(() -> assertThat(quorate.status("test -s .cache/*/*/option")).isZero());
    assertThat(quorate.output(cache)).contains("/.cache/").doesNotContain("preparing");
    assertThat(quorate.output("chmod o+w .cache; " + cache)).isEmpty();
  }

  @Nested
  @OnContainers
  final class WithTheImage {
    /** Runs a launcher with a function for exec that prints Java's options, except for paths. */
    private static final String OPTIONS_OF =
        """
        exec() { for word; do case $word in @*) grep '^-' "${word#@}";; */* | java) ;; *) echo "$word";; esac; done; exit; }
        export -f exec
        MAX_VALUE_BYTES=5000000 bash\s""";

    @Test
    void archiveImageAndCheckoutStartANodeWithTheSameOptions() throws IOException {
      ContainerNode node = nodes.containers(ClusterPlan.of(1), 1).leader();
      createBuiltCheckout();
      assertThat(node.inspect().getConfig().getEntrypoint())
          .containsExactly("/opt/quorate/entrypoint", "node");
      assertThat(quorate.output(OPTIONS_OF + "bin/quorate node"))
          .contains("-XX:MaxRAMPercentage=55", "-XX:+UseSerialGC")
          .isEqualTo(quorate.output(OPTIONS_OF + "lab/quorate node"))
          .isEqualTo(
              node.run("bash", "-c", OPTIONS_OF + "/opt/quorate/bin/quorate node").getStdout());
    }
  }
}
