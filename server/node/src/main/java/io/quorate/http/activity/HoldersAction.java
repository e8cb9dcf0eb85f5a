package io.quorate.http.activity;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.audit.Holders;
import io.quorate.audit.WriteOrigin;
import io.quorate.core.data.Key;
import io.quorate.core.kv.KeyWaiters;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.read.LeaderRead;
import io.quorate.http.text.ClientJson;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reports who renews a lock or a lease, and who waits for it. The report shows the leader's newest
 * writes, because a waiter leaves the queue before its write is confirmed.
 */
public final class HoldersAction implements Action {
  private static final int MAX_NAMED_KEYS = 10;
  private static final int MAX_LISTED_WAITERS = 100;

  /** Waiters are known only to the leader, and must find a new one before it can count them. */
  private static final long NEW_LEADER_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LeaderReplica leader;
  private final Holders holders;

  /** Each leadership has its own routes. */
  private final long leadingSinceNanos = System.nanoTime();

  public HoldersAction(LeaderReplica leader, Holders holders) {
    this.leader = leader;
    this.holders = holders;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Key key = Parameters.keyOrPrefix(exchange.request().query(), QueryParameter.KEY, errors);
    if (key.bytes().length == 0) {
      errors.badRequest("key is missing or empty; it takes the key of a lock or a lease");
    }
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (!exchange.request().login().covers(key)) {
      exchange.respond(AccessControl.outsidePrefix(exchange));
    } else if (leader.isBetweenLeaders()) {
      LeaderRead.whenServing(exchange, leader, key.bytes().length, () -> respond(exchange, key));
    } else {
      respond(exchange, key);
    }
  }

  private void respond(Exchange exchange, Key key) {
    AsyncResponse.then(
        exchange, leader.readState(state -> report(exchange, key)), exchange::respond);
  }

  /** Runs on the core's event loop. A leader without its read lease may have been replaced. */
  private Response report(Exchange exchange, Key key) {
    ServingState state = leader.confirmedReadState();
    if (!state.isServing()) {
      // The usual text speaks of "the lease", which here would seem to be the client's.
      String reason =
          state == ServingState.Basic.READ_LEASE_EXPIRED
              ? "too few followers respond to this leader, so another node may lead by now; retry"
              : state.describe();
      return exchange.refusal(Problem.of(LeaderRead.codeOf(state), reason));
    }
    return Response.json(
        JsonText.object(json -> writeReport(json, key, exchange.request().login())));
  }

  private void writeReport(JsonGenerator json, Key key, Login viewer) throws IOException {
    Store store = leader.store();
    Entry entry = store.newest(key);
    json.writeStringField("key", key.toString());
    json.writeBooleanField("restricted", !viewer.maySeeAllClients());
    if (entry == null || entry.isTombstone()) {
      json.writeBooleanField("held", false);
    } else {
      json.writeBooleanField("held", true);
      json.writeStringField("revision", entry.revision().toString());
    }
    Key lease = store.leaseOf(key);
    if (lease != null) {
      json.writeStringField("lease", viewer.covers(lease) ? lease.toString() : null);
    }
    json.writeBooleanField("confirmed", isConfirmed(key) && (lease == null || isConfirmed(lease)));
    writeAttached(json, store.leases().keys(key).stream().filter(viewer::covers).toList());
    writeHolder(json, lease == null ? key : lease, viewer);
    writeWaiters(json, key, viewer);
  }

  private static void writeAttached(JsonGenerator json, List<Key> keys) throws IOException {
    json.writeNumberField("attached_keys", keys.size());
    if (!keys.isEmpty()) {
      json.writeArrayFieldStart("attached");
      for (Key key : keys.stream().sorted().limit(MAX_NAMED_KEYS).toList()) {
        json.writeString(key.toString());
      }
      json.writeEndArray();
    }
  }

  /** Whether confirmed reads show the newest write of the key. */
  private boolean isConfirmed(Key key) {
    Entry newest = leader.store().newest(key);
    Entry confirmed = leader.store().confirmed(key);
    return newest == null || (confirmed != null && confirmed.revision().equals(newest.revision()));
  }

  private void writeHolder(JsonGenerator json, Key renewed, Login viewer) throws IOException {
    Entry entry = leader.store().newest(renewed);
    Holders.Holder holder = null;
    if (entry != null && entry.expiresAtMillis() != 0) {
      json.writeNumberField("expires_in_ms", remainingMillis(entry));
      holder = holders.find(renewed, entry.revision());
    }
    if (holder == null) {
      json.writeNullField("holder");
      return;
    }
    json.writeObjectFieldStart("holder");
    ClientJson.write(json, holder.client(), viewer);
    json.writeNumberField(
        "renewed_ms_ago", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - holder.writtenNanos()));
    json.writeNumberField(
        "held_ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - holder.sinceNanos()));
    json.writeBooleanField("held_at_least", !holder.sawAcquisition());
    json.writeEndObject();
  }

  private long remainingMillis(Entry entry) {
    long nowMillis = leader.clusterMillis();
    long endMillis =
        entry.graceMillis() == 0
            ? entry.expiresAtMillis()
            : leader.store().outages().expiryMillis(entry, nowMillis);
    return Math.max(0, endMillis - nowMillis);
  }

  private void writeWaiters(JsonGenerator json, Key key, Login viewer) throws IOException {
    KeyWaiters waiters = leader.waiters(key, MAX_LISTED_WAITERS);
    long nowMillis = leader.clusterMillis();
    json.writeBooleanField("new_leader", System.nanoTime() - leadingSinceNanos < NEW_LEADER_NANOS);
    json.writeNumberField("waiting", waiters.count());
    JsonText.array(
        json,
        "waiters",
        waiters.first(),
        (row, place) -> {
          Client client = place.waiter() instanceof WriteOrigin origin ? origin.client() : null;
          ClientJson.write(row, client, viewer);
          row.writeNumberField("waiting_ms", Math.max(0, nowMillis - place.sinceMillis()));
        });
  }
}
