package io.quorate.loadgen;

import io.quorate.charts.Audit;
import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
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
import java.util.stream.Stream;

/** A finished {@code sweep --lab --target}, with all that it printed. */
record TargetSweep(int status, String printed, Path results) {
  static TargetSweep run(Path parent, String targetFile, String... flags) throws IOException {
    return run(parent, targetFile, new StopSignal(), flags);
  }

  static TargetSweep run(Path parent, String targetFile, StopSignal stop, String... flags)
      throws IOException {
    Path directory = Files.createTempDirectory(parent, "sweep");
    Path file = Files.writeString(directory.resolve("store.target"), targetFile);
    Path results = directory.resolve("results");
    List<String> arguments =
        new ArrayList<>(List.of("--lab", "--writes=20", "--target=" + file, "--out=" + results));
    arguments.addAll(List.of(flags));
    var out = new ByteArrayOutputStream();
    int status = Commands.run(arguments, Map.of(), out, out, stop, List.of());
    return new TargetSweep(status, out.toString(StandardCharsets.UTF_8), results);
  }

  Sweep sweep() throws CommandException {
    return CompareCommand.read(results);
  }

  /** The exit status and the findings on latency, quorum and agreement. */
  String findings() throws CommandException {
    Audit audit = audit();
    return Stream.of(audit.latency(), audit.quorum(), audit.agreement())
        .map(Audit.Verdict::finding)
        .collect(Collectors.joining(" ", status + " ", ""));
  }

  Audit audit() throws CommandException {
    return Objects.requireNonNull(sweep().audit());
  }
}
