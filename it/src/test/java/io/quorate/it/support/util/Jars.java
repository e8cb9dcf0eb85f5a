package io.quorate.it.support.util;

import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The packaged jars, and how they are run. */
public final class Jars {

  public static final Path SERVER = jar("quorate.server.jar", "../server/target/server.jar");
  public static final Path LOADGEN = jar("quorate.loadgen.jar", "../loadgen/target/loadgen.jar");
  public static final Path BENCH = jar("quorate.bench.jar", "../bench/target/bench.jar");

  /** The version of the project. */
  public static final String VERSION = System.getProperty("quorate.version", "unknown");

  private Jars() {}

  /** The path in the property, or else where the build puts the jar. */
  private static Path jar(String property, String preset) {
    return Path.of(System.getProperty(property, preset)).toAbsolutePath().normalize();
  }

  /** The Java that runs this test. */
  public static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /**
   * Prepares a command whose environment is {@code variables} and what nodes inherit. Its nodes
   * leave no notes in the real home.
   */
  public static ProcessBuilder builder(List<String> command, Map<String, String> variables) {
    Map<String, String> environment = new LinkedHashMap<>(NodeProcess.inheritedVariables());
    if (!variables.containsKey("HOME")) {
      environment.put("XDG_STATE_HOME", "/dev/null");
    }
    environment.putAll(variables);
    return Launcher.builder(command, environment);
  }
}
