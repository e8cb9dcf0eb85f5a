package io.quorate.admin.importer;

import io.quorate.admin.backup.cluster.BackgroundWatch;
import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.cluster.WritesGoneException;
import io.quorate.client.QuorateClient;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keys of a rollback file that clients have written after the lost write, according to the
 * nodes' history. Only that history shows a delete, because nodes drop their tombstones early.
 */
final class NewerWrites {
  private static final int FORBIDDEN = 403;

  /** The revision of each key's lost write. */
  private final Map<String, Revision> lost = new HashMap<>();

  private final Set<String> written = new HashSet<>();
  private boolean complete = true;

  /** Reads the history of the spool's lost writes, whose keys all have this prefix. */
  void read(Spool spool, String prefix, QuorateClient client, Cluster cluster)
      throws CommandException, InterruptedException {
    spool.forEach(
        entry -> {
          if (entry.lostRevision() != null) {
            lost.put(entry.keyText(), entry.lostRevision());
          }
        });
    Revision oldest = lost.values().stream().min(Revision::compareTo).orElseThrow();
    String readable = widestReadable(prefix, client);
    Revision confirmed = client.page(readable, "", 1, /* values= */ false).revision();
    var keys = new Selection(Key.of(readable), /* exact= */ false);
    try (BackgroundWatch watch =
        BackgroundWatch.start(cluster, cluster.awaitLeader(), keys, toCore(oldest), this::add)) {
      watch.finishAt(toCore(confirmed), client.timeout());
    } catch (WritesGoneException gone) {
      complete = false;
    } catch (ClusterException failed) {
      throw failed.toCommandException(
          "nothing was imported, because the newer writes cannot be read: " + failed.line());
    }
  }

  /**
   * The shortest start of this prefix that the token may read. A key with any name may have been
   * attached to a lease of the file.
   */
  private static String widestReadable(String prefix, QuorateClient client) {
    for (int end = 0; end < prefix.length(); end = prefix.offsetByCodePoints(end, 1)) {
      String start = prefix.substring(0, end);
      try {
        client.page(start, "", 1, /* values= */ false);
        return start;
      } catch (RejectedException rejected) {
        if (rejected.status() != FORBIDDEN) {
          throw rejected;
        }
      }
    }
    return prefix;
  }

  private static io.quorate.core.data.Revision toCore(Revision revision) {
    return new io.quorate.core.data.Revision(revision.epoch(), revision.version());
  }

  private void add(List<Mutation> write) {
    for (Mutation mutation : write) {
      // The expiry of an older value is no client's decision, and a lost write may have renewed it.
      if (mutation.attributes().expiry()) {
        continue;
      }
      var revision = new Revision(mutation.epoch(), mutation.version());
      add(mutation.key().toString(), revision);
      // The lost delete of a lease would also delete a key that was attached since.
      Key lease = mutation.attributes().lease();
      if (lease != null) {
        add(lease.toString(), revision);
      }
    }
  }

  private void add(String key, Revision revision) {
    Revision lostRevision = lost.get(key);
    if (lostRevision != null && revision.isAfter(lostRevision)) {
      written.add(key);
    }
  }

  boolean contains(DumpEntry entry) {
    return written.contains(entry.keyText());
  }

  /** False if the history no longer reaches back to the lost writes. */
  boolean isComplete() {
    return complete;
  }
}
