package io.quorate.node;

import io.quorate.access.CommandCredentials;
import io.quorate.access.UnusableFileException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which a command connects to a node that requires TLS or a token. */
public final class ConnectionOptions {

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "PEM file with the CA of the node's certificate (default: QUORATE_CA)")
  private @Nullable Path ca;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "PEM file with a client certificate (default: QUORATE_CERT)")
  private @Nullable Path certificate;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "the certificate's private key, if in a separate file (default: QUORATE_KEY)")
  private @Nullable Path key;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "file with an access token (default: QUORATE_TOKEN, QUORATE_TOKEN_FILE)")
  private @Nullable Path tokenFile;

  /** Reads the files. These environment variables stand in for missing options. */
  public CommandCredentials read(Map<String, String> variables) throws UnusableFileException {
    return CommandCredentials.read(ca, certificate, key, tokenFile, variables);
  }
}
