package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A new CA, and one certificate for all nodes on loopback. */
public record Certificates(Path directory) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Runs the script that generates the files. It needs {@link Tool#OPENSSL}. */
  public static Certificates generate(Bench bench, Path script) throws CommandException {
    Path directory = bench.scratch().resolve("certificates");
    bench.run("bash", List.of("bash", script.toString(), directory.toString(), "node"), TIMEOUT);
    return new Certificates(directory);
  }

  /** The CA's certificate. */
  public Path authority() {
    return directory.resolve("ca.pem");
  }

  /** The variables that turn on a node's TLS. */
  public Map<String, String> nodeVariables() {
    return Map.of(
        "TLS_CERT", directory.resolve("node/cert.pem").toString(),
        "TLS_KEY", directory.resolve("node/key.pem").toString(),
        "TLS_CA", authority().toString());
  }

  /** Credentials that trust the CA. */
  public CommandCredentials trust() throws CommandException {
    try {
      return CommandCredentials.read(authority(), null, null, null, Map.of());
    } catch (UnusableFileException unusable) {
      throw CommandException.failed(String.valueOf(unusable.getMessage()));
    }
  }
}
