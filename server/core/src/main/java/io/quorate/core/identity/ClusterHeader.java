package io.quorate.core.identity;

import io.quorate.core.data.Revision;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code Quorate-Cluster} header, in which a message names its sender's cluster. Fields that
 * are 0, false or empty are omitted, and unknown ones are ignored.
 *
 * <pre>
 *  ID [;proposed=EPOCH] [;backup=LEADERSHIP_ID;revision=EPOCH.VERSION] [;first=EPOCH]
 *     [;entered=EPOCH] [;serving=1] [;secured=1 | ;unauthenticated=1] [;to=URL]
 * </pre>
 *
 * IDs are hexadecimal, and epochs decimal.
 *
 * @param enteredEpoch the epoch of the node's data; 0 if it has never had any
 * @param serving whether the node is a leader that no other node can have replaced
 * @param to the URL by which a request's sender knows the receiver; empty in a response
 */
public record ClusterHeader(
    ClusterIdentity identity,
    long enteredEpoch,
    boolean serving,
    String to,
    ClientAccess clientAccess) {

  public static final String NAME = "quorate-cluster";

  /** A header with only the identity. */
  public static ClusterHeader of(ClusterIdentity identity) {
    return new ClusterHeader(identity, 0, false, "", ClientAccess.UNSPECIFIED);
  }

  /** Parses a header value; empty if it is malformed. */
  public static Optional<ClusterHeader> parse(String text) {
    String[] parts = text.split(";", -1);
    Map<String, String> fields = new HashMap<>();
    for (int i = 1; i < parts.length; i++) {
      String[] field = parts[i].split("=", 2);
      fields.put(field[0], field.length == 2 ? field[1] : "");
    }
    try {
      ClusterIdentity.Backup backup = null;
      String leadershipId = fields.get("backup");
      if (leadershipId != null) {
        Optional<Revision> revision = Revision.parse(fields.getOrDefault("revision", ""));
        if (revision.isEmpty()) {
          return Optional.empty();
        }
        backup =
            new ClusterIdentity.Backup(Long.parseUnsignedLong(leadershipId, 16), revision.get());
      }
      var identity =
          new ClusterIdentity(
              Long.parseUnsignedLong(parts[0], 16),
              epoch(fields, "proposed"),
              backup,
              epoch(fields, "first"));
      return Optional.of(
          new ClusterHeader(
              identity,
              epoch(fields, "entered"),
              fields.containsKey("serving"),
              fields.getOrDefault("to", ""),
              clientAccess(fields)));
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  private static ClientAccess clientAccess(Map<String, String> fields) {
    if (fields.containsKey("secured")) {
      return ClientAccess.SECURED;
    }
    return fields.containsKey("unauthenticated")
        ? ClientAccess.UNAUTHENTICATED
        : ClientAccess.UNSPECIFIED;
  }

  private static long epoch(Map<String, String> fields, String name) {
    return Long.parseLong(fields.getOrDefault(name, "0"));
  }

  /** The header's value. */
  public String text() {
    StringBuilder text = new StringBuilder(identity.hex());
    append(text, "proposed", identity.proposedEpoch());
    ClusterIdentity.Backup backup = identity.backup();
    if (backup != null) {
      text.append(";backup=").append(Long.toHexString(backup.leadershipId()));
      text.append(";revision=").append(backup.revision());
    }
    append(text, "first", identity.firstEpoch());
    append(text, "entered", enteredEpoch);
    append(text, "serving", serving ? 1 : 0);
    append(text, "secured", clientAccess == ClientAccess.SECURED ? 1 : 0);
    append(text, "unauthenticated", clientAccess == ClientAccess.UNAUTHENTICATED ? 1 : 0);
    return to.isEmpty() ? text.toString() : text + ";to=" + to;
  }

  private static void append(StringBuilder text, String name, long value) {
    if (value != 0) {
      text.append(';').append(name).append('=').append(value);
    }
  }

  /** Whether the node has neither data nor a cluster, and so may join any. */
  public boolean isBlank() {
    return enteredEpoch == 0 && !identity.isBinding() && identity.backup() == null;
  }
}
