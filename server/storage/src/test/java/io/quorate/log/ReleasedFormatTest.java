package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Restore;
import io.quorate.log.offline.Verify;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.UnicodeName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads all data of released servers. Each {@code format-*.zip} has a data directory, a snapshot
 * that the server sent, and a text file with their expected content, one item per line:
 *
 * <pre>
 * value KEY EPOCH VERSION EXPIRES_AT_MS VALUE    key and value in hexadecimal
 * tombstone KEY EPOCH VERSION
 * receipt ID EPOCH VERSION WRITES
 * </pre>
 *
 * The files of {@code format-3-ar.zip} were named on a machine with Arabic digits.
 */
final class ReleasedFormatTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 4096, 100_000);

  @TempDir Path temporary;

  private static Map<String, byte[]> unzipped(String resource) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (InputStream in = ReleasedFormatTest.class.getResourceAsStream(resource);
        ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(in))) {
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        files.put(file.getName(), zip.readAllBytes());
      }
    }
    return files;
  }

  private static List<String> expected(Map<String, byte[]> files) {
    return new String(files.get("expected.txt"), StandardCharsets.UTF_8).lines().sorted().toList();
  }

  /** The content as lines of the expected text. */
  private static List<String> contents(Store store) {
    List<String> lines = new ArrayList<>();
    for (Map.Entry<Key, Entry> each : store.entries()) {
      Entry entry = each.getValue();
      String key = HexFormat.of().formatHex(each.getKey().bytes());
      String keyAndRevision = key + " " + entry.epoch() + " " + entry.version();
      byte[] value = entry.value();
      lines.add(
          value == null
              ? "tombstone " + keyAndRevision
              : String.format(
                  Locale.ROOT,
                  "value %s %s %s",
                  keyAndRevision,
                  entry.expiresAtMillis(),
                  HexFormat.of().formatHex(value)));
    }
    for (Mutation mutation : store.copyOfReceipts()) {
      Receipt receipt = Objects.requireNonNull(mutation.attributes().receipt());
      lines.add(
          "receipt "
              + receipt.id()
              + " "
              + mutation.epoch()
              + " "
              + mutation.version()
              + " "
              + receipt.mutationCount());
    }
    return lines.stream().sorted().toList();
  }

  private static List<String> opened(Storage storage) throws Exception {
    NodeState state = new NodeState(1 << 20);
    LogProcess process = new LogProcess(DataDirectory.open(storage, 1, 9), SETTINGS, () -> 0);
    process.log.replay(state.replay(), new ReadProgress());
    process.close();
    return contents(state.store());
  }

  @ParameterizedTest
  @ValueSource(strings = {"format-3.zip", "format-3-ar.zip"})
  void directoryOfAReleasedServerOpensCompletely(String sample) throws Exception {
    Map<String, byte[]> files = unzipped(sample);
    MemoryStorage storage = new MemoryStorage(1);
    files.forEach(
        (name, bytes) -> {
          if (name.startsWith("data/")) {
            storage.replace(name.substring("data/".length()), bytes);
          }
        });
    assertThat(Verify.directory(storage)).contains("a clean end");
    assertThat(opened(storage)).containsExactlyInAnyOrderElementsOf(expected(files));
    storage.kill();
    assertThat(opened(storage))
        .as("at a second start")
        .containsExactlyInAnyOrderElementsOf(expected(files));
  }

  @ParameterizedTest
  @ValueSource(strings = {"format-3.zip", "format-3-ar.zip"})
  void snapshotOfAReleasedServerIsRestoredCompletely(String sample) throws Exception {
    Map<String, byte[]> files = unzipped(sample);
    Path snapshot = Files.write(temporary.resolve("snapshot"), files.get("snapshot"));
    assertThat(Verify.of(snapshot).valid()).isTrue();
    MemoryStorage storage = new MemoryStorage(1);
    Restore.into(storage, snapshot, 9);
    assertThat(opened(storage)).containsExactlyInAnyOrderElementsOf(expected(files));
  }

  @Test
  void filesNamedInArabicDigitsAreFoundOnTheRealFileSystem() throws Exception {
    Map<String, byte[]> files = unzipped("format-3-ar.zip");
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      if (file.getKey().startsWith("data/")) {
        String name = file.getKey().substring("data/".length());
        try {
          Files.write(temporary.resolve(name), file.getValue());
        } catch (InvalidPathException unsupported) {
          Assumptions.abort("this system cannot create file names with such digits");
        }
      }
    }
    assertThat(Verify.of(temporary).valid()).isTrue();
    assertThat(opened(FileSystemStorage.of(temporary)))
        .containsExactlyInAnyOrderElementsOf(expected(files));
    try (Stream<Path> left = Files.list(temporary)) {
      assertThat(left).allMatch(file -> UnicodeName.isAscii(file.getFileName().toString()));
    }
  }
}
