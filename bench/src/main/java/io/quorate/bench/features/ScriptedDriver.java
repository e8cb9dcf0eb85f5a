package io.quorate.bench.features;

import io.quorate.bench.app.ApplicationProcess;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Python or the TypeScript client, in a program that times its own runs.
 *
 * <p>The program's arguments are the leader's URL, a file with the value of each run, and with TLS
 * the CA's file. The program first prints the names of its features on one line. Each line of input
 * is a run: {@code FEATURE PREFIX KEYS REVISION}, with the {@link DataSet#start}. The response is
 * {@code MILLISECONDS KEYS_READ}, or the failure.
 */
final class ScriptedDriver implements Driver {
  private static final Pattern RESPONSE = Pattern.compile("([0-9.]+) ([0-9]+)");

  private final ApplicationProcess process;
  private final Path valueFile;
  private final Set<Feature> features;

  ScriptedDriver(Bench bench, String language, List<String> program, Endpoint endpoint)
      throws CommandException {
    valueFile = bench.scratch().resolve(language + ".value");
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(endpoint.url().toString(), valueFile.toString()));
    if (endpoint.authority() != null) {
      command.add(endpoint.authority().toString());
    }
    process = new ApplicationProcess(bench, language, command);
    try {
      List<String> names = List.of(process.receive(Duration.ZERO).split(" ", -1));
      features =
          Arrays.stream(Feature.values())
              .filter(feature -> names.contains(Selection.id(feature)))
              .collect(Collectors.toSet());
    } catch (CommandException failed) {
      process.close();
      throw failed;
    }
  }

  @Override
  public Set<Feature> features() {
    return features;
  }

  @Override
  public Run run(Feature feature, DataSet data) throws CommandException, IOException {
    Files.write(valueFile, data.value());
    process.send(
        Selection.id(feature)
            + " "
            + data.prefix()
            + " "
            + data.keys().size()
            + " "
            + data.start());
    String line = process.receive(Duration.ZERO);
    Matcher response = RESPONSE.matcher(line);
    if (!response.matches()) {
      throw CommandException.failed(line);
    }
    return new Run(Double.parseDouble(response.group(1)), Long.parseLong(response.group(2)));
  }

  @Override
  public void close() {
    process.close();
  }
}
