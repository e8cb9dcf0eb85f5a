package io.quorate.loadgen.grader.grade;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The grader's variables that Compose gets. A prefix would not do: it also matches DOCKER_PASSWORD.
 */
public final class DockerVariables {
  /**
   * What Compose needs to start, and to read a file. That file can pass them to a student's code.
   */
  private static final Set<String> FOR_READING =
      Set.of(
          "PATH",
          "HOME",
          "USER",
          "TMPDIR",
          "LANG",
          "LC_ALL",
          "LC_CTYPE",
          "XDG_CONFIG_HOME",
          "XDG_RUNTIME_DIR",
          "DOCKER_CONFIG",
          "COMPOSE_PROFILES");

  /** What selects the engine. Only the copy, which has no variables left, runs with them. */
  private static final Set<String> FOR_RUNNING =
      Set.of(
          "XDG_CACHE_HOME",
          "XDG_DATA_HOME",
          "DOCKER_HOST",
          "DOCKER_CONTEXT",
          "DOCKER_API_VERSION",
          "DOCKER_CERT_PATH",
          "DOCKER_TLS",
          "DOCKER_TLS_VERIFY",
          "DOCKER_CONTENT_TRUST",
          "DOCKER_CONTENT_TRUST_SERVER",
          "DOCKER_DEFAULT_PLATFORM",
          "BUILDKIT_PROGRESS",
          "BUILDX_CONFIG");

  private DockerVariables() {}

  public static Map<String, String> forRunning(Map<String, String> all) {
    Map<String, String> kept = new HashMap<>(all);
    kept.keySet().removeIf(name -> !FOR_READING.contains(name) && !FOR_RUNNING.contains(name));
    return kept;
  }

  static Map<String, String> forReading(Map<String, String> all, Path directory) {
    Map<String, String> kept = new HashMap<>(all);
    kept.keySet().retainAll(FOR_READING);
    kept.put("PWD", directory.toString());
    return kept;
  }

  static Path home(Map<String, String> all) {
    String home = all.getOrDefault("HOME", "");
    return Path.of(home.isEmpty() ? System.getProperty("user.home") : home);
  }
}
