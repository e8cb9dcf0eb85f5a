package io.quorate.loadgen;

import io.quorate.command.CommandException;
import io.quorate.loadgen.client.ClientAccess;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for a cluster that requires TLS or a token. */
final class AccessFlags {
  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "PEM file with the CA of the nodes' certificates (default: QUORATE_CA)")
  private @Nullable String ca;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "PEM file with a client certificate (default: QUORATE_CERT)")
  private @Nullable String certificate;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "the certificate's private key, if in a separate file (default: QUORATE_KEY)")
  private @Nullable String key;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "file with a bearer token (default: QUORATE_TOKEN, QUORATE_TOKEN_FILE)")
  private @Nullable String tokenFile;

  ClientAccess read() throws CommandException {
    Map<String, String> given = new HashMap<>();
    put(given, "--ca", ca);
    put(given, "--cert", certificate);
    put(given, "--key", key);
    put(given, "--token-file", tokenFile);
    return ClientAccess.read(given, System.getenv());
  }

  private static void put(Map<String, String> given, String flag, @Nullable String value) {
    if (value != null) {
      given.put(flag, value);
    }
  }
}
