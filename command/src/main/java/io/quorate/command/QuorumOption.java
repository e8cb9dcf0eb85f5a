package io.quorate.command;

import io.quorate.client.Quorum;
import picocli.CommandLine.Option;

/** The option {@code --w} of every command that writes at one quorum. */
public final class QuorumOption {
  @Option(
      names = {"-w", "--w"},
      paramLabel = "W",
      description =
          "how many followers must have the write: a number, majority or all; or auto, for a"
              + " majority of the nodes (default: the cluster's)")
  private Quorum quorum = Quorum.DEFAULT;

  public Quorum get() {
    return quorum;
  }
}
