package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.command.SavedFile;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Records that a member has started on a data folder. The file has the format of {@link
 * Properties}:
 *
 * <pre>
 *  folder                           a file URI, which keeps the path's bytes in any locale
 *  sequence, cluster, incarnation   decimal numbers
 *  url, listening, wildcard, peers  the {@link MemberAddress}; peers are comma-separated
 * </pre>
 *
 * @param folder a real path
 * @param sequence orders the starts of one member, which the clock might not
 * @param cluster the ID of the data's cluster; 0 until the node has joined
 * @param incarnation the ID of the data, which stays when the folder is moved
 */
record FolderNote(
    Path folder, long sequence, long cluster, long incarnation, MemberAddress member) {

  /** The same for each start of a member on one folder. Begins with the member's port. */
  String fileName() {
    String key = member.url() + " " + folder;
    return member.port() + "-" + UUID.nameUUIDFromBytes(key.getBytes(UTF_8)) + ".properties";
  }

  /** Matches the names of the notes for this member's port. */
  static String glob(MemberAddress member) {
    return member.port() + "-*.properties";
  }

  void write(Path file) throws IOException {
    Properties fields = new Properties();
    fields.setProperty("folder", folder.toUri().toString());
    fields.setProperty("sequence", Long.toString(sequence));
    fields.setProperty("cluster", Long.toString(cluster));
    fields.setProperty("incarnation", Long.toString(incarnation));
    fields.setProperty("url", member.url());
    fields.setProperty("listening", member.listening());
    fields.setProperty("wildcard", Boolean.toString(member.isWildcard()));
    fields.setProperty("peers", String.join(",", member.peers()));
    StringWriter text = new StringWriter();
    fields.store(text, "Keeps a Quorate node without DATA_DIR from starting on a second folder.");
    SavedFile.write(file, text.toString());
  }

  static FolderNote read(Path file) throws IOException {
    try (Reader text = Files.newBufferedReader(file)) {
      Properties fields = new Properties();
      fields.load(text);
      return new FolderNote(
          Path.of(URI.create(fields.getProperty("folder", ""))),
          Long.parseLong(fields.getProperty("sequence", "")),
          Long.parseLong(fields.getProperty("cluster", "")),
          Long.parseLong(fields.getProperty("incarnation", "")),
          new MemberAddress(
              fields.getProperty("url", ""),
              fields.getProperty("listening", ""),
              Boolean.parseBoolean(fields.getProperty("wildcard")),
              Arrays.stream(fields.getProperty("peers", "").split(",", -1))
                  .filter(peer -> !peer.isEmpty())
                  .collect(Collectors.toSet())));
    } catch (IllegalArgumentException malformed) {
      throw new IOException("the note is damaged; delete it", malformed);
    }
  }
}
