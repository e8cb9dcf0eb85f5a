package io.quorate.bench;

import io.quorate.command.ExitStatus;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(description = "Benchmarks the hot code paths.")
final class JmhCommand implements Subcommand {
  @Parameters(paramLabel = "ARGUMENT", description = "JMH's arguments, after --")
  private List<String> arguments = new ArrayList<>();

  /** If a benchmark fails, JMH itself exits with status 1. */
  @Override
  public int run(Terminal terminal) throws IOException {
    List<String> all = new ArrayList<>(List.of("-foe", "true"));
    all.addAll(arguments);
    org.openjdk.jmh.Main.main(all.toArray(String[]::new));
    return ExitStatus.OK;
  }
}
