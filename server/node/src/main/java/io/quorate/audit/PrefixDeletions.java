package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The recent deletes by prefix, audited or not. A full list drops the oldest delete of the client
 * that has the most, so that a routine cleanup does not erase another client's mistake.
 * Thread-safe.
 */
public final class PrefixDeletions {
  static final int CAPACITY = 100;

  /** Oldest first. */
  private final List<PrefixDeletion> deletions = new ArrayList<>();

  /** The last revision of each page that has no outcome yet. */
  private final Set<Revision> pending = new HashSet<>();

  private long forgottenMillis;

  /** Records a page that has just got its revisions. */
  synchronized void add(Client client, WriteOrigin.PrefixPage page, List<Mutation> mutations) {
    long nowMillis = System.currentTimeMillis();
    Mutation last = mutations.get(mutations.size() - 1);
    var added =
        new PrefixDeletion(
            client,
            page.prefix(),
            last.key().isInternal() ? 0 : mutations.size(),
            nowMillis,
            nowMillis,
            mutations.get(0).revision(),
            last.revision(),
            page.hasCursor(),
            page.hasNext(),
            AuditedWrite.Outcome.UNCONFIRMED);
    pending.add(last.revision());
    for (int i = deletions.size() - 1; i >= 0; i--) {
      if (deletions.get(i).isContinuedBy(added)) {
        deletions.set(i, deletions.get(i).plus(added));
        return;
      }
    }
    if (added.deleted() > 0) {
      deletions.add(added);
    }
    if (deletions.size() > CAPACITY) {
      evict();
    }
  }

  private void evict() {
    Map<Client, Integer> counts = new HashMap<>();
    deletions.forEach(deletion -> counts.merge(deletion.client(), 1, Integer::sum));
    PrefixDeletion victim =
        Collections.max(
            deletions, Comparator.comparingInt(each -> counts.getOrDefault(each.client(), 0)));
    deletions.remove(victim);
    forgottenMillis = Math.max(forgottenMillis, victim.lastMillis());
  }

  /** Records the outcome of a write, if it is a page. Returns whether other pages await theirs. */
  synchronized boolean settle(List<Mutation> mutations, AuditedWrite.Outcome outcome) {
    for (int i = 0; i < mutations.size() && !pending.isEmpty(); i++) {
      Revision revision = mutations.get(i).revision();
      if (pending.remove(revision)) {
        deletions.replaceAll(
            deletion ->
                deletion.last().equals(revision)
                        && deletion.outcome() == AuditedWrite.Outcome.UNCONFIRMED
                    ? deletion.with(outcome)
                    : deletion);
      }
    }
    return !pending.isEmpty();
  }

  /** Oldest first. */
  public synchronized List<PrefixDeletion> recent() {
    return List.copyOf(deletions);
  }

  /** The time of the newest delete that was dropped; 0 if none was. */
  synchronized long forgottenMillis() {
    return forgottenMillis;
  }
}
