package io.quorate.admin.exporter;

import io.quorate.admin.backup.cluster.BackgroundWatch;
import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.LeaderStatus;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.cluster.WritesGoneException;
import io.quorate.admin.importer.DumpEntry;
import io.quorate.admin.importer.Spool;
import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads the keys with a prefix as they were at one moment. It needs only the right to read them.
 *
 * <p>The pages of a listing show different moments, but none shows a write after the leader's last
 * version. So a watch collects the writes from before the first page through that version, and the
 * last write of each key replaces what the listing has. Both wait in temporary files, so a slow
 * reader of the output holds up neither.
 */
public final class Exporter {
  private static final int PAGE_KEYS = 1_000;
  private static final int MAX_ATTEMPTS = 3;

  /** Receives the keys in byte order. */
  public interface Output {
    void write(Mutation entry) throws IOException;
  }

  private final QuorateClient client;
  private final Cluster cluster;
  private final String prefix;
  private final Path temporary;

  /**
   * @param temporary the directory for the spools
   */
  public Exporter(QuorateClient client, Cluster cluster, String prefix, Path temporary) {
    this.client = client;
    this.cluster = cluster;
    this.prefix = prefix;
    this.temporary = temporary;
  }

  /** Writes nothing until all keys are read. */
  public void run(Output output) throws CommandException, IOException, InterruptedException {
    if (exportSinglePage(output)) {
      return;
    }
    for (int attempt = 1; ; attempt++) {
      String problem;
      try (Spool entries = new Spool(temporary)) {
        if (readUnderOneLeader(entries)) {
          entries.forEach(
              entry -> {
                if (!entry.deleted()) {
                  output.write(entry.toMutation());
                }
              });
          return;
        }
        problem = "the leader changes faster than the keys can be read; try again later";
      } catch (WritesGoneException gone) {
        problem =
            "the nodes drop their recent writes faster than this command reads them;"
                + " raise BACKLOG_BYTES, or export a backup with --from";
      } catch (ClusterException failed) {
        throw failed.toCommandException(failure(failed.line()));
      }
      if (attempt == MAX_ATTEMPTS) {
        throw CommandException.failed(failure(problem));
      }
    }
  }

  private static String failure(String problem) {
    return "cannot export the keys of one moment: " + problem;
  }

  /** One page shows one moment. Returns false, without output, if there are more. */
  private boolean exportSinglePage(Output output) throws IOException {
    Page page = client.page(prefix, "", PAGE_KEYS, /* values= */ true);
    if (page.next().isPresent()) {
      return false;
    }
    for (KeyValue entry : page.entries()) {
      output.write(DumpEntry.of(entry).toMutation());
    }
    return true;
  }

  /**
   * Returns false if the leader has changed. The next one may lack writes that a page has shown.
   */
  private boolean readUnderOneLeader(Spool entries)
      throws ClusterException, WritesGoneException, IOException, InterruptedException {
    LeaderStatus leader = cluster.awaitLeader();
    var keys = new Selection(Key.of(prefix), /* exact= */ false);
    try (Spool changes = new Spool(temporary);
        BackgroundWatch watch =
            BackgroundWatch.start(
                cluster, leader, keys, leader.confirmed(), write -> add(write, changes))) {
      for (KeyValue entry : client.list(prefix)) {
        entries.add(DumpEntry.of(entry));
      }
      LeaderStatus afterListing = cluster.awaitLeader();
      if (!afterListing.isSameLeadership(leader)) {
        return false;
      }
      if (afterListing.last().equals(leader.confirmed())) {
        return true;
      }
      watch.finishAt(afterListing.last(), client.timeout());
      changes.forEach(entries::add);
    }
    return cluster.awaitLeader().isSameLeadership(leader);
  }

  private static void add(List<Mutation> write, Spool changes) {
    for (Mutation mutation : write) {
      changes.add(DumpEntry.of(mutation));
    }
  }
}
