package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class cache that the launcher makes for commands. */
final class CommandCacheIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;
  private Installation quorate;

  @BeforeEach
  void unpack() throws IOException {
    quorate = new Installation(directory, /* trainsCommands= */ true);
    quorate.set("LIB", quorate.home().resolve("lib").toString());
    quorate.set("HOME", directory.toString());
    quorate.set("XDG_CACHE_HOME", "");
  }

  @Test
  void concurrentCommandsMakeOneCacheSilentlyAndSurviveItsLoss() {
    quorate.set("QUORATE_URL", nodes.processes(ClusterPlan.of(0)).leader().url());
    // Java 17 caches only its own classes if the jar's path has a space.
    quorate.output("mv 'my programs' plain; ln -s plain 'my programs'; quorate put key v");

    assertThat(quorate.output("quorate get key & quorate get key & wait")).isEqualTo("vv");

    assertThat(quorate.output("quorate list"))
        .as("the training has its own node")
        .isEqualTo("key\n");
    quorate.output("JDK_JAVA_OPTIONS=-Xlog:class+load:file=loaded quorate lock job true");
    assertThat(directory.resolve("loaded"))
        .content()
        .contains(
            "io.quorate.cli.LockCommand source: shared", "picocli.CommandLine source: shared");
    String lose =
        "for file in \"$LIB\"/*.cache/*/classes; do rm -f \"$file\"; echo >\"$file\"; done;";
    assertThat(quorate.output(lose + "quorate lock job quorate get key")).isEqualTo("v");
  }

  /** A stand-in for the cache names the layout, and a function for exec prints Java's options. */
  @ParameterizedTest
  @CsvSource({
    "diff, -XX:MaxRAM=16g, -Dlayout=",
    "diff, -XX:MaxRAM=64g, -Dlayout=-XX:-UseCompressedOops",
    "import, -Xmx40g, -Dlayout=-XX:-UseCompressedOops",
    "export, -XX:MaxRAM=16g -XX:+UseZGC, -Dlayout=",
    "get, -XX:MaxRAM=64g, -Dlayout=",
    "lock, -Xmx40g, ''",
    "diff, -XX:ObjectAlignmentInBytes=16, ''",
    "node, -XX:MaxRAM=16g, -Dlayout=node",
    "node, -XX:MaxRAM=64g, ''",
    "node, -XX:MaxRAM=16g -XX:+UseZGC, ''"
  })
  void javaGetsOnlyACacheThatFitsItsHeap(String command, String options, String cache)
      throws IOException {
    Files.writeString(
        quorate.home().resolve("lib/class-cache"),
        "if [ $1 = nodes ]; then echo -Dlayout=node; else echo \"-Dlayout=$4\"; fi");
    quorate.set("JAVA_TOOL_OPTIONS", options);
    String printOptions =
        "exec() { case $1:$2 in sh:*/class-cache) builtin exec \"$@\";; esac; printf '%s\\n' \"$@\"; exit; }";

    String printed = quorate.output(printOptions + "; export -f exec; bash bin/quorate " + command);

    assertThat(printed.lines().filter(line -> line.startsWith("-Dlayout=")).findAny().orElse(""))
        .isEqualTo(cache);
  }

  @Test
  void aKilledTrainingIsNotRepeated() throws IOException {
    Files.writeString(quorate.home().resolve("lib/train-commands"), "echo >>trained");
    String cache = "sh \"$LIB/class-cache\" commands \"$JAVA_HOME/bin/java\" \"$LIB/quorate.jar\";";
    quorate.output(cache + cache);
    String asIfKilledLongAgo =
        "rm \"$LIB\"/*.cache/*/option; touch -t 202001010000 \"$LIB\"/*.cache/*/lock;";

    assertThat(quorate.output(asIfKilledLongAgo + cache)).isEmpty();
    assertThat(directory.resolve("trained")).content().hasLineCount(1);
  }

  @Test
  void eachJarIsTrainedOnceAndOnlyWhereNobodyElseCanWrite() throws IOException {
    Files.writeString(quorate.home().resolve("lib/train-commands"), "echo >>trained; echo \"$1\"");
    String cache = "sh \"$LIB/class-cache\" commands \"$JAVA_HOME/bin/java\" \"$LIB/quorate.jar\";";
    assertThat(quorate.output(cache)).as("the first call").isEmpty();
    String first = quorate.output(cache);
    assertThat(first).contains("quorate.jar.cache/").isEqualTo(quorate.output(cache));

    assertThat(quorate.output("echo >>\"$LIB/quorate.jar\";" + cache + cache))
        .hasLineCount(1)
        .isNotEqualTo(first);
    String large = cache.replace(";", " -XX:-UseCompressedOops;");
    assertThat(quorate.output(large + large)).hasLineCount(1).isNotEqualTo(quorate.output(cache));
    assertThat(quorate.output("chmod g+w \"$LIB/quorate.jar.cache\";" + cache + cache))
        .contains("/.cache/");
    assertThat(quorate.output("chmod o+w .cache;" + cache + cache)).isEmpty();
    assertThat(directory.resolve("trained")).content().hasLineCount(4);
  }
}
