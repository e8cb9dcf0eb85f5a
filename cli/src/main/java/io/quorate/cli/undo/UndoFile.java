package io.quorate.cli.undo;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.cli.Formats;
import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.SavedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** What a revert has replaced, for {@code import}. Only its owner can read the file. */
record UndoFile(Path path) {

  static UndoFile create(Path directory) throws CommandException {
    try {
      return new UndoFile(Files.createTempFile(directory, "quorate-undo-", ".jsonl"));
    } catch (IOException failed) {
      throw CommandException.badUsage(
          "TMPDIR: cannot save what the revert replaces in \""
              + directory
              + "\"; takes a directory that exists and is writable");
    }
  }

  void add(List<Change> changes) throws CommandException {
    try {
      try (JsonGenerator out =
          new JsonFactory()
              .setRootValueSeparator("")
              .createGenerator(Files.newOutputStream(path, StandardOpenOption.APPEND))) {
        for (Change change : changes) {
          KeyValue replaced = change.replaced();
          out.writeStartObject();
          out.writeStringField("key", change.key().toString());
          if (replaced == null) {
            out.writeBooleanField("deleted", true);
          } else {
            Formats.writeValue(out, replaced.value());
          }
          out.writeEndObject();
          out.writeRaw('\n');
        }
      }
      SavedFile.fsync(path);
    } catch (IOException failed) {
      throw CommandException.failed(path + " cannot be written: " + FileFailure.describe(failed));
    }
  }
}
