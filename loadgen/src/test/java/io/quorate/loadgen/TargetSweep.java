package io.quorate.loadgen;

import io.quorate.charts.Audit;
import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A finished {@code sweep --lab --target}, with all that it printed. */
record TargetSweep(int status, String printed, Path results) {
  static TargetSweep run(Path parent, String targetFile, String... flags) throws IOException {
    Path directory = Files.createTempDirectory(parent, "sweep");
    Path file = Files.writeString(directory.resolve("store.target"), targetFile);
    Path results = directory.resolve("results");
    List<String> arguments =
        new ArrayList<>(List.of("--lab", "--writes=20", "--target=" + file, "--out=" + results));
    arguments.addAll(List.of(flags));
    var out = new ByteArrayOutputStream();
    int status = Commands.run(arguments, Map.of(), out, out, new StopSignal(), List.of());
    return new TargetSweep(status, out.toString(StandardCharsets.UTF_8), results);
  }

  Sweep sweep() throws CommandException {
    return CompareCommand.read(results);
  }

  /** The exit status and the three findings. */
  String findings() throws CommandException {
    return status + " " + findings(Objects.requireNonNull(sweep().audit()));
  }

  static String findings(Audit audit) {
    return audit.byQuestion().values().stream()
        .map(Audit.Verdict::finding)
        .collect(Collectors.joining(" "));
  }
}
