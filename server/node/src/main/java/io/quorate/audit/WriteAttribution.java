package io.quorate.audit;

import io.quorate.audit.AuditedWrite.Operation;
import io.quorate.audit.AuditedWrite.Outcome;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.store.EntityTags;
import java.util.List;

/**
 * Passes a leader's writes, with their clients, to the audit and the table of holders. The source
 * is the leader's log and not the responses, so a retry counts once, a refused write never, and a
 * write whose client has disconnected like any other. Runs on the core's event loop.
 */
public final class WriteAttribution implements WriteObserver {
  private final WriteAudit audit;
  private final Holders holders;
  private final boolean auditing;

  /** Whether a page of a delete by prefix awaits its outcome. */
  private boolean pagesPending;

  public WriteAttribution(WriteAudit audit, Holders holders) {
    this.audit = audit;
    this.holders = holders;
    this.auditing = audit.isEnabled();
  }

  @Override
  public void onAppended(WriteRequest request, List<Mutation> mutations) {
    if ((auditing || concernsHolders(mutations))
        && request.waiter().origin() instanceof WriteOrigin origin) {
      List<Change> changes = request.writes();
      long firstVersion = mutations.get(0).version();
      for (int i = 0; i < mutations.size(); i++) {
        updateHolder(mutations.get(i), changes.get(i), origin, firstVersion);
        addToAudit(mutations.get(i), changes.get(i), origin);
      }
      WriteOrigin.PrefixPage page = origin.prefixPage();
      if (page != null) {
        audit.prefixDeletions().add(origin.client(), page, mutations);
        pagesPending = true;
      }
    }
  }

  private static boolean concernsHolders(List<Mutation> mutations) {
    for (int i = 0; i < mutations.size(); i++) {
      if (expires(mutations.get(i)) || mutations.get(i).isDelete()) {
        return true;
      }
    }
    return false;
  }

  private static boolean expires(Mutation mutation) {
    return mutation.attributes().expiresAtMillis() != 0;
  }

  private void updateHolder(
      Mutation mutation, Change change, WriteOrigin origin, long firstVersion) {
    Revision keptFrom = change.ttlKeptFrom();
    if (keptFrom != null) {
      holders.keep(mutation, keptFrom, firstVersion);
    } else if (expires(mutation)) {
      boolean conditional = !change.condition().isNone();
      holders.put(mutation, origin.client(), conditional, tenureOf(change), System.nanoTime());
    } else if (mutation.isDelete()) {
      holders.remove(mutation.key());
    }
  }

  private static Holders.Tenure tenureOf(Change change) {
    EntityTags noneMatch = change.condition().noneMatch();
    if (noneMatch != null && noneMatch.any()) {
      return Holders.Tenure.BEGINS;
    }
    return change.setsValue() ? Holders.Tenure.UNKNOWN : Holders.Tenure.CONTINUES;
  }

  private void addToAudit(Mutation mutation, Change change, WriteOrigin origin) {
    if (!audit.covers(mutation.key())) {
      return;
    }
    Operation operation = operationOf(change, origin);
    boolean renews = expires(mutation) && change.ttlKeptFrom() == null && !change.setsValue();
    if (renews) {
      audit.addRenewal(origin.client(), operation, mutation);
    } else {
      audit.add(origin.client(), operation, mutation);
    }
  }

  private static Operation operationOf(Change change, WriteOrigin origin) {
    Operation put = origin.isRenewal() ? Operation.RENEW : Operation.PUT;
    Operation delete = origin.prefixPage() == null ? Operation.DELETE : Operation.DELETE_PREFIX;
    return switch (change.kind()) {
      case ADD -> Operation.ADD;
      case WRITE -> change.value() == null ? delete : put;
      case UPDATE -> change.value() == null ? Operation.REVOKE : put;
      case CHECK, GET, DEPEND, REQUIRE_LEASE ->
          throw new IllegalArgumentException(change.kind() + " has no mutation");
    };
  }

  @Override
  public void onExpired(List<Mutation> deletes) {
    for (Mutation delete : deletes) {
      holders.remove(delete.key());
      if (audit.covers(delete.key())) {
        audit.add(null, Operation.EXPIRE, delete);
      }
    }
  }

  @Override
  public void onVisible(List<Mutation> mutations) {
    if (auditing || pagesPending) {
      settle(mutations, Outcome.CONFIRMED);
    }
  }

  @Override
  public void onAbandoned(List<Mutation> mutations) {
    settle(mutations, Outcome.UNKNOWN);
  }

  private void settle(List<Mutation> mutations, Outcome outcome) {
    if (pagesPending) {
      pagesPending = audit.prefixDeletions().settle(mutations, outcome);
    }
    for (int i = 0; i < mutations.size(); i++) {
      if (audit.covers(mutations.get(i).key())) {
        audit.settle(mutations.get(i), outcome);
      }
    }
  }
}
