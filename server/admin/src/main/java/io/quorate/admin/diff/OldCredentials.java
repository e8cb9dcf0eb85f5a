package io.quorate.admin.diff;

import io.quorate.client.http.Credentials;
import io.quorate.command.CommandException;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The credentials for the first of two clusters, which must not get those of the second. */
final class OldCredentials {
  @Option(
      names = "--old-ca",
      paramLabel = "FILE",
      description = "if OLD and NEW are different clusters: as --ca, for OLD")
  private @Nullable Path ca;

  @Option(names = "--old-cert", paramLabel = "FILE", description = "as --cert, for OLD")
  private @Nullable Path certificate;

  @Option(names = "--old-key", paramLabel = "FILE", description = "as --key, for OLD")
  private @Nullable Path key;

  @Option(names = "--old-token-file", paramLabel = "FILE", description = "as --token-file, for OLD")
  private @Nullable Path tokenFile;

  boolean isAnySet() {
    return ca != null || certificate != null || key != null || tokenFile != null;
  }

  Credentials read() throws CommandException {
    try {
      return CommandCredentials.read(ca, certificate, key, tokenFile, Map.of()).forClient();
    } catch (UnusableFileException unusable) {
      throw CommandException.badUsage(
          String.valueOf(unusable.getMessage()).replaceFirst("^--", "--old-"));
    }
  }
}
