package io.quorate.replication.rollback;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Plural;
import io.quorate.core.state.Rollback;
import io.quorate.core.store.Store;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files {@code rollback-AFTER-THROUGH.jsonl} of a data directory, named by the revisions of
 * their {@link Rollback}. The name of one that may lack writes ends in {@code -partial.jsonl}. Each
 * line is a key as {@code quorate import} reads it:
 *
 * <pre>
 * {"key":"balance","revision":"1.42","value":"70"}
 * {"key":"cart","revision":"1.43","deleted":true}
 * </pre>
 *
 * All methods block. One thread at a time.
 */
final class RollbackFiles {
  static final int MAX_FILES = 4;

  private static final Logger LOG = LoggerFactory.getLogger(RollbackFiles.class);
  private static final String COMPLETE = ".jsonl";
  private static final String PARTIAL = "-partial.jsonl";
  private static final String UNFINISHED = "rollback" + Storage.UNFINISHED;
  private static final JsonFactory JSON =
      new JsonFactoryBuilder()
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .rootValueSeparator("")
          .build();

  private final Storage storage;
  private final long maxFileBytes;

  /**
   * @param maxFileBytes the limit of a file, which its last line may cross
   */
  RollbackFiles(Storage storage, long maxFileBytes) {
    this.storage = storage;
    this.maxFileBytes = maxFileBytes;
  }

  List<String> list() throws IOException {
    return storage.list().stream()
        .filter(DataDirectory.ROLLBACK_FILE.asMatchPredicate())
        .sorted()
        .toList();
  }

  static boolean isPartial(String name) {
    return name.endsWith(PARTIAL);
  }

  /** Saves the writes durably. Creates no file if there are certainly none. */
  void save(Rollback rollback, Store store) throws IOException {
    String stem = "rollback-" + rollback.after() + "-" + rollback.through();
    List<String> earlier = list();
    // After an interrupted snapshot, the store has only a part of what the first attempt saved.
    if (earlier.contains(stem + COMPLETE) || earlier.contains(stem + PARTIAL)) {
      storage.fsyncDirectory();
      return;
    }
    Iterator<Mutation> writes = rollback.writesIn(store).iterator();
    if (!writes.hasNext() && !rollback.mayLackDeletes()) {
      return;
    }
    if (storage.usableBytes() < Math.min(maxFileBytes, store.sizeBytes())) {
      throw new IOException(
          "the disk has too little space"); // without taking the rest from the log
    }
    try {
      long keys = writeUnfinished(writes);
      long unsaved = 0;
      for (; writes.hasNext(); writes.next()) {
        unsaved++;
      }
      String name = stem + (unsaved > 0 || rollback.mayLackDeletes() ? PARTIAL : COMPLETE);
      storage.rename(UNFINISHED, name);
      storage.fsyncDirectory();
      LOG.error(
          "the cluster has lost this node's writes after revision {}, which may have been confirmed; saved {} as {} in {}{}",
          rollback.after(),
          Plural.of(keys, "key"),
          name,
          storage.name(),
          unsaved == 0
              ? ""
              : "; could not save " + Plural.of(unsaved, "more key") + " within the file's limit");
    } finally {
      storage.delete(UNFINISHED);
    }
    if (earlier.size() >= MAX_FILES) {
      deleteOldest(earlier);
    }
  }

  /** Returns how many of the writes have fitted. */
  private long writeUnfinished(Iterator<Mutation> writes) throws IOException {
    try (StorageFile file = storage.create(UNFINISHED)) {
      var out = new FileOutput(file);
      long keys = 0;
      try (JsonGenerator json = JSON.createGenerator(out)) {
        while (writes.hasNext() && out.size + json.getOutputBuffered() < maxFileBytes) {
          writeLine(json, writes.next());
          keys++;
        }
      }
      file.fsync();
      return keys;
    }
  }

  private static void writeLine(JsonGenerator json, Mutation write) throws IOException {
    json.writeStartObject();
    json.writeStringField("key", write.key().toString());
    json.writeStringField("revision", write.revision().toString());
    byte[] value = write.value();
    if (value == null) {
      json.writeBooleanField("deleted", true);
    } else if (ByteBufUtil.isText(Unpooled.wrappedBuffer(value), StandardCharsets.UTF_8)) {
      json.writeFieldName("value");
      json.writeString(
          new InputStreamReader(new ByteArrayInputStream(value), StandardCharsets.UTF_8), -1);
    } else {
      json.writeBinaryField("value_base64", value);
    }
    Attributes attributes = write.attributes();
    if (attributes.expiresAtMillis() != 0) {
      json.writeNumberField("expires_at_ms", attributes.expiresAtMillis());
    }
    if (attributes.graceMillis() != 0) {
      json.writeNumberField("grace_ms", attributes.graceMillis());
    }
    if (attributes.lease() != null) {
      json.writeStringField("lease", attributes.lease().toString());
    }
    json.writeEndObject();
    json.writeRaw('\n');
  }

  private void deleteOldest(List<String> files) throws IOException {
    String oldest = files.get(0);
    for (String file : files) {
      if (storage.modifiedMillis(file) < storage.modifiedMillis(oldest)) {
        oldest = file;
      }
    }
    LOG.warn("DATA_DIR: deleting {}, because a node keeps {} rollback files", oldest, MAX_FILES);
    storage.delete(oldest);
  }

  /** Appends to a file, and leaves it open. */
  private static final class FileOutput extends OutputStream {
    private final StorageFile file;
    private long size;

    FileOutput(StorageFile file) {
      this.file = file;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      file.write(ByteBuffer.wrap(bytes, offset, length), size);
      size += length;
    }

    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte});
    }
  }
}
