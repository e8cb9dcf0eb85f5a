package io.quorate.it;

import io.quorate.loadgen.cluster.NodeProcess;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The packaged jars, and how they are run. */
final class Jars {

  static final Path SERVER = jar("quorate.server.jar", "../server/target/server.jar");
  static final Path LOADGEN = jar("quorate.loadgen.jar", "../loadgen/target/loadgen.jar");
  static final Path BENCH = jar("quorate.bench.jar", "../bench/target/bench.jar");

  private Jars() {}

  /** The path in the property, or else where the build puts the jar. */
  private static Path jar(String property, String preset) {
    return Path.of(System.getProperty(property, preset)).toAbsolutePath().normalize();
  }

  /** The Java that runs this test. */
  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** The complete environment of a process that gets {@code variables}. */
  static Map<String, String> environment(Map<String, String> variables) {
    Map<String, String> environment = new LinkedHashMap<>(NodeProcess.passedOn());
    environment.putAll(variables);
    return environment;
  }
}
