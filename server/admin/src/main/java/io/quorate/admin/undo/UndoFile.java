package io.quorate.admin.undo;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.KeyValue;
import io.quorate.client.http.JsonObject;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.command.Terminal;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.storage.FileFailure;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a revert replaces, for {@code revert --undo}. Only its owner can read the file. It has a
 * line for each key, in their order, and then their number:
 *
 * <pre>
 * {"key":"a","replaced":"BASE64","replaced_expires_at_ms":1,"written":"SHA-256","expires":true}
 * {"keys":1}
 * </pre>
 *
 * The field {@code replaced} or {@code written} is missing for an absent key, and {@code
 * replaced_expires_at_ms} for a value without a time to live.
 */
final class UndoFile implements AutoCloseable {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int BUFFER_BYTES = 2 << 20;

  /**
   * One key of a revert.
   *
   * @param replaced a put of the value before the revert; null if the key was absent
   * @param written the {@link #digest} of the revert's value; empty for a delete
   * @param expires whether the revert's value has a time to live
   */
  record Entry(Key key, @Nullable Mutation replaced, String written, boolean expires) {}

  private final Path directory;

  /** Takes the file if that cannot be created in {@link #directory}; null if there is none. */
  private final @Nullable String home;

  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private @Nullable Path path;
  private long keys;
  private boolean saved;

  UndoFile(Terminal terminal) {
    this.directory = terminal.temporaryDirectory();
    this.home = terminal.variable("HOME");
  }

  /** Adds a change, whose key follows all earlier ones. */
  void add(Change change, @Nullable KeyValue replaced) throws CommandException, IOException {
    byte[] written = change.value();
    try (JsonGenerator out = JSON.createGenerator(buffer)) {
      out.writeStartObject();
      out.writeStringField("key", change.key().toString());
      if (replaced != null) {
        out.writeBinaryField("replaced", replaced.value());
        if (replaced.expiresAt().isPresent()) {
          out.writeNumberField("replaced_expires_at_ms", replaced.expiresAt().get().toEpochMilli());
        }
      }
      if (written != null) {
        out.writeStringField("written", digest(written));
        out.writeBooleanField("expires", change.expiresAtMillis() != 0);
      }
      out.writeEndObject();
      out.writeRaw('\n');
    }
    keys++;
    if (buffer.size() >= BUFFER_BYTES) {
      flush(/* last= */ false);
    }
  }

  /** Completes and fsyncs the file. */
  Path save() throws CommandException {
    buffer.writeBytes(("{\"keys\":" + keys + "}\n").getBytes(StandardCharsets.UTF_8));
    Path file = flush(/* last= */ true);
    saved = true;
    return file;
  }

  private Path flush(boolean last) throws CommandException {
    try {
      Path file = path != null ? path : create();
      path = file;
      Files.write(file, buffer.toByteArray(), StandardOpenOption.APPEND);
      buffer.reset();
      if (last) {
        SavedFile.fsync(file);
      }
      return file;
    } catch (IOException failed) {
      throw CommandException.failed(
          "nothing was changed, because the way back cannot be saved: "
              + FileFailure.describe(failed)
              + "; set TMPDIR to a writable directory with space");
    }
  }

  private Path create() throws IOException {
    try {
      return createIn(directory);
    } catch (IOException failed) {
      if (home == null || !Files.isWritable(Path.of(home))) {
        throw failed;
      }
      return createIn(Path.of(home));
    }
  }

  private static Path createIn(Path parent) throws IOException {
    return Files.createTempFile(parent.toAbsolutePath(), "quorate-undo-", ".jsonl");
  }

  /** Deletes what was written of a file that was not saved. */
  @Override
  public void close() throws IOException {
    if (path != null && !saved) {
      Files.deleteIfExists(path);
    }
  }

  static List<Entry> read(Path file) throws CommandException {
    List<Entry> entries = new ArrayList<>();
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonObject fields = JsonObject.parse(line.getBytes(StandardCharsets.UTF_8));
        if (fields.getLong("keys", -1) == entries.size()) {
          return entries;
        }
        String key = fields.getString("key");
        if (key == null) {
          break;
        }
        entries.add(toEntry(Key.of(key), fields));
      }
    } catch (IOException failed) {
      throw CommandException.badUsage("--undo: cannot be read: " + FileFailure.describe(failed));
    } catch (IllegalArgumentException notBase64) {
      // Refused below.
    }
    throw CommandException.flag("--undo", file.toString(), "a whole file that a revert has saved");
  }

  private static Entry toEntry(Key key, JsonObject fields) {
    String replaced = fields.getString("replaced");
    Attributes lifetime = Attributes.expiring(0, fields.getLong("replaced_expires_at_ms", 0));
    return new Entry(
        key,
        replaced == null
            ? null
            : new Mutation(key, Base64.getDecoder().decode(replaced), 0, 0, lifetime),
        fields.getString("written", ""),
        fields.getBoolean("expires", false));
  }

  static String digest(byte[] value) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(value));
    } catch (NoSuchAlgorithmException inEveryJdk) {
      throw new IllegalStateException(inEveryJdk);
    }
  }
}
