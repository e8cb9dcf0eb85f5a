package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
  void nodesUseTheLaunchersClassCache() {
    assertThat(NodeCommand.of("Node", "", List.of())).doesNotContain("");
    assertThat(NodeCommand.of("Node", "-XX:AOTCache=a b", List.of()))
        .containsSequence("-XX:AOTCache=a b", "-cp");
  }

  @Test
  void nodesInheritLocaleVariablesButNoNodeSettings() {
    Map<String, String> locale =
        Map.of("LC_CTYPE", "de_DE.UTF-8", "LANG", "C", "LC_ALL", "", "LOCPATH", "/locales");
    Map<String, String> environment = new HashMap<>(locale);
    environment.put("DATA_DIR", "/data");
    environment.put("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");
    assertThat(NodeProcess.inheritedVariables(environment)).isEqualTo(locale);
  }
}
