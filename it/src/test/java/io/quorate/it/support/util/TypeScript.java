package io.quorate.it.support.util;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.client.Access;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs programs that use the TypeScript client in this checkout. Maven does not build it. */
public final class TypeScript {
  public static final Path PROJECT = Path.of("../typescript").toAbsolutePath().normalize();

  private TypeScript() {}

  public static boolean isBuilt() {
    return Files.isDirectory(PROJECT.resolve("build/test"));
  }

  /** Skips the test unless the client is built. */
  public static void assumeBuilt() {
    assumeTrue(isBuilt(), "run npm ci and npm run build in typescript");
  }

  /** Prepares a command in the client's folder, with access to the nodes. */
  public static ProcessBuilder command(String... command) {
    assumeBuilt();
    ProcessBuilder builder = new ProcessBuilder(command).directory(PROJECT.toFile());
    Map<String, String> environment = builder.environment();
    environment.putAll(Access.commandEnvironment());
    String ca = environment.get("QUORATE_CA");
    if (ca != null) {
      environment.putAll(Map.of("NODE_EXTRA_CA_CERTS", ca, "DENO_CERT", ca));
    }
    return builder;
  }
}
