package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.cluster.NodeProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeCommandTest {

  @Test
  void nodesRunWithTheServersJvmOptionsAndASmallHeap() {
    assertThat(NodeCommand.of("Node"))
        .containsSubsequence("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseSerialGC", "-Xmx512m")
        .noneMatch(option -> option.startsWith("#"))
        .endsWith("-cp", System.getProperty("java.class.path"), "Node");
  }

  @Test
  void javaSelectsTheCollectorForAnotherHeap() {
    assertThat(NodeCommand.withHeap("Node", List.of("-Xmx2g")))
        .contains("-XX:+IgnoreUnrecognizedVMOptions", "-Xmx2g")
        .doesNotContain("-XX:+UseSerialGC", "-Xmx512m");
  }

  @Test
  void nodesUseTheOptionsFileBesideTheJar(@TempDir Path directory) throws Exception {
    String jar = directory.resolve("some.jar").toString();
    assertThat(NodeCommand.of("Node", jar, List.of())).noneMatch(option -> option.startsWith("@"));
    Files.createFile(directory.resolve("some.jar.options"));
    assertThat(NodeCommand.of("Node", jar, List.of())).contains("@" + jar + ".options");
  }

  @Test
  void nodesInheritLocaleVariablesButNoNodeSettings() {
    Map<String, String> locale =
        Map.of("LC_CTYPE", "de_DE.UTF-8", "LANG", "C", "LC_ALL", "", "LOCPATH", "/locales");
    Map<String, String> environment = new HashMap<>(locale);
    environment.put("DATA_DIR", "/data");
    assertThat(NodeProcess.inheritedVariables(environment)).isEqualTo(locale);
  }
}
