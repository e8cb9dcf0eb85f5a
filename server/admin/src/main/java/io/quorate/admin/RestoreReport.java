package io.quorate.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Revision;
import io.quorate.core.state.StateHead;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.node.config.BackupMembers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * What a restore has written, and what the operator has to do before the nodes start.
 *
 * @param revision the moment in a folder; null for a snapshot file
 * @param membersKnownAt the earlier revision that the members are from, if they may have changed
 *     since; otherwise null
 */
record RestoreReport(
    Path directory,
    SnapshotFile.Summary summary,
    @Nullable Revision revision,
    @Nullable Revision membersKnownAt) {

  private List<String> members() {
    return summary.head().members();
  }

  private boolean isSecured() {
    return summary.head().unsecuredStart() != UnsecuredStart.ALLOW;
  }

  /** A line for the operator, unless the configured members match the backup's. */
  Optional<String> compareMembers(List<String> configured) {
    if (members().isEmpty() && !configured.isEmpty()) {
      return Optional.of(
          "the backup does not name its members: check that "
              + String.join(",", configured)
              + " are the nodes you want");
    }
    String exception =
        membersKnownAt == null
            ? "that is intended"
            : "that is intended, or the members changed after revision " + membersKnownAt;
    return BackupMembers.difference(members(), configured)
        .map(
            difference ->
                "warning: "
                    + difference
                    + "; unless "
                    + exception
                    + ", correct CLUSTER_URLS or FOLLOWER_URLS before you start the nodes");
  }

  String text() {
    var lines = new StringJoiner("\n");
    lines.add("restored " + RestoreCommand.describe(summary) + " to " + directory);
    if (!members().isEmpty()) {
      lines.add(
          "the backup's members were "
              + String.join(",", members())
              + (membersKnownAt == null
                  ? ""
                  : " at revision " + membersKnownAt + "; they may have changed since"));
    }
    if (isSecured()) {
      lines.add(
          "the backup is of a secured cluster: start the nodes with AUTH_FILE, or with"
              + " UNSECURED_START=allow to open the data to everyone");
    }
    if (revision != null) {
      // An age, or the end of a running backup, would give each node another revision.
      lines.add(
          "restore the other nodes with --at "
              + revision
              + "; the backup has floor "
              + summary.head().minWriteQuorum());
    }
    return lines.toString();
  }

  void writeFields(JsonGenerator out) throws IOException {
    StateHead state = summary.head().state();
    out.writeStringField("data_dir", directory.toString());
    out.writeNumberField("entries", summary.entries());
    out.writeNumberField("epoch", state.epochState().leadership().epoch());
    out.writeNumberField("version", state.lastVersion());
    out.writeFieldName("members");
    out.writeArray(members().toArray(String[]::new), 0, members().size());
    if (membersKnownAt != null) {
      out.writeStringField("members_known_at", membersKnownAt.toString());
    }
    out.writeBooleanField("secured", isSecured());
    if (revision != null) {
      out.writeStringField("revision", revision.toString());
    }
  }
}
