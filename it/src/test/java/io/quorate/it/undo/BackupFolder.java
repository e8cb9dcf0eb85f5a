package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.Revision;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The folder of a continuous backup, as the commands show it. Tests do not parse its files. */
record BackupFolder(Path path) {

  /** The report of {@code verify}, which must find the folder sound. */
  JsonNode verify() {
    return Commands.lastRow(Commands.offline("verify", path, "--json"));
  }

  /** Waits until the folder has a base, and returns the first revision that it covers. */
  Revision awaitBase() {
    Eventually.asserted(this::verify);
    return revisionOf(verify().required("covered").required(0), "from");
  }

  /** Waits until the newest state in the folder has this write. */
  void awaitWrite(Revision revision) {
    Eventually.asserted(() -> assertThat(newest()).isGreaterThanOrEqualTo(revision));
  }

  Revision newest() {
    JsonNode covered = verify().required("covered");
    return revisionOf(covered.required(covered.size() - 1), "to");
  }

  CommandRun export(Object moment) {
    return Commands.offline("export", "--from", path, "--at", moment);
  }

  Map<String, Value> stateAt(Object moment) {
    return States.exportedBy(export(moment));
  }

  Map<String, Value> newestState() {
    return States.exportedBy(Commands.offline("export", "--from", path));
  }

  /** Returns the revision that {@code restore} has chosen. */
  Revision restore(Object moment, Path dataDirectory) {
    CommandRun run =
        Commands.offline("restore", path, "--at", moment, "--data-dir", dataDirectory, "--json");
    return revisionOf(Commands.lastRow(run), "revision");
  }

  List<JsonNode> history(String key) {
    return Commands.rows(Commands.offline("history", key, "--from", path, "--json"));
  }

  List<Path> files(String glob) {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> matches = Files.newDirectoryStream(path, glob)) {
      matches.forEach(files::add);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return files;
  }

  static Revision revisionOf(JsonNode object, String field) {
    return Revision.parse(object.required(field).asText());
  }
}
