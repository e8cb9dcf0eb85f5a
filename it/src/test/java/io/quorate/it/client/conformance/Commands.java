package io.quorate.it.client.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.BatchResult;
import io.quorate.client.Event;
import io.quorate.client.FencedLock;
import io.quorate.client.GroupsFailedException;
import io.quorate.client.KeyValue;
import io.quorate.client.Lease;
import io.quorate.client.Listing;
import io.quorate.client.ListingPage;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Registration;
import io.quorate.client.Revision;
import io.quorate.client.Transaction;
import io.quorate.client.Watch;
import io.quorate.client.WriteResult;
import io.quorate.client.http.Credentials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Translates the commands of the protocol into calls of the client. Thread-safe. */
final class Commands {
  private final Form form;
  private final LoggedWarnings warnings = LoggedWarnings.install();
  private final Map<String, AutoCloseable> objects = new ConcurrentHashMap<>();

  Commands(Form form) {
    this.form = form;
  }

  /** Returns the command's result. */
  JsonNode run(JsonNode command) throws Throwable {
    String key = text(command, "key");
    return switch (text(command, "op")) {
      case "open" -> keep(command, open(command));
      case "close" -> close(target(command));
      case "end_block" -> endBlock(target(command));
      case "get" -> get(client(command), key, command.path("from_follower").asBoolean());
      case "put" -> Messages.object().put("revision", put(command).revision().toString());
      case "increment" -> increment(client(command), key, command.path("amount").asLong());
      case "append" -> copy(client(command), key, key, text(command, "value"));
      case "copy" -> copy(client(command), text(command, "source"), key, "");
      case "update" -> update(client(command), key, text(command, "value"));
      case "get_all" -> getAll(client(command), key);
      case "take" -> take(client(command), key);
      case "join" -> join(command);
      case "write_groups" -> writeGroups(command);
      case "list" ->
          target(command) instanceof PrefixCache cache ? list(cache, command) : list(command);
      case "watch" -> keep(command, watch(command));
      case "cache" -> keep(command, cache(command));
      case "state" -> state(target(command));
      case "lock" -> keep(command, client(command).lock(key, millis(command, "ttl_ms")));
      case "lease" -> keep(command, lease(command));
      case "campaign" -> keep(command, new DriverTask(client(command), command).campaign());
      case "with_lock" -> keep(command, new DriverTask(client(command), command).withLock());
      case "finish" -> ((DriverTask) target(command)).finish();
      case "outcome" -> ((DriverTask) target(command)).outcome();
      case "register" -> keep(command, register(command));
      case "warnings" -> warnings.containing(text(command, "containing"));
      default -> throw new IllegalArgumentException("unknown command: " + command);
    };
  }

  private static String text(JsonNode command, String field) {
    return command.path(field).asText();
  }

  private static Duration millis(JsonNode command, String field) {
    return Duration.ofMillis(command.path(field).asLong());
  }

  private AutoCloseable target(JsonNode command) {
    return Objects.requireNonNull(objects.get(text(command, "on")));
  }

  private QuorateClient client(JsonNode command) {
    return (QuorateClient) target(command);
  }

  private JsonNode keep(JsonNode command, AutoCloseable created) {
    objects.put(text(command, "handle"), created);
    return Messages.object();
  }

  private static QuorateClient open(JsonNode command) throws IOException {
    Credentials credentials = Credentials.NONE;
    if (command.hasNonNull("token")) {
      credentials = credentials.withToken(text(command, "token"));
    }
    if (command.hasNonNull("token_file")) {
      credentials = credentials.withTokenFile(Path.of(text(command, "token_file")));
    }
    if (command.hasNonNull("ca")) {
      credentials = credentials.withCa(Path.of(text(command, "ca")));
    }
    List<String> urls = new ArrayList<>();
    command.path("urls").forEach(url -> urls.add(url.asText()));
    return QuorateClient.builder(urls.toArray(String[]::new))
        .credentials(credentials)
        .timeout(millis(command, "timeout_ms"))
        .build();
  }

  private static JsonNode close(AutoCloseable object) throws Exception {
    if (object instanceof FencedLock lock) {
      lock.release();
    } else {
      object.close();
    }
    return Messages.object();
  }

  private static JsonNode endBlock(AutoCloseable claim) throws Exception {
    claim.close();
    return Messages.object();
  }

  private JsonNode get(QuorateClient client, String key, boolean fromFollower) throws Throwable {
    Optional<KeyValue> entry =
        fromFollower
            ? form.call(
                client, sync -> sync.getFromFollower(key), async -> async.getFromFollower(key))
            : form.call(client, sync -> sync.get(key), async -> async.get(key));
    return Messages.object()
        .put("value", entry.map(KeyValue::text).orElse(null))
        .put("revision", entry.map(found -> found.revision().toString()).orElse(null));
  }

  private WriteResult put(JsonNode command) throws Throwable {
    Operation put =
        conditional(Operation.put(text(command, "key"), text(command, "value")), command);
    if (target(command) instanceof FencedLock lock) {
      return lock.write(put);
    } else if (target(command) instanceof DriverTask task) {
      return task.lock().write(put);
    } else if (target(command) instanceof Lease lease) {
      return lease.put(text(command, "key"), text(command, "value"));
    }
    return form.call(client(command), sync -> sync.write(put), async -> async.write(put));
  }

  private static Operation conditional(Operation put, JsonNode command) {
    if (command.hasNonNull("if_match")) {
      return put.ifMatch(Revision.parse(text(command, "if_match")));
    }
    return command.path("if_absent").asBoolean() ? put.ifAbsent() : put;
  }

  private JsonNode increment(QuorateClient client, String key, long amount) throws Throwable {
    Long sum =
        form.call(
            client,
            sync -> sync.increment(key, amount),
            async -> async.increment(key, amount, Quorum.DEFAULT));
    return Messages.object().put("sum", sum.toString());
  }

  private JsonNode copy(QuorateClient client, String source, String key, String suffix)
      throws Throwable {
    Function<Transaction, JsonNode> copy =
        transaction -> {
          if (transaction.get(source).isEmpty()) {
            transaction.put(source, "default");
          }
          transaction.put(key, transaction.get(source).orElseThrow().text() + suffix);
          return Messages.object();
        };
    return form.call(
        client, sync -> sync.transact(copy), async -> async.transact(copy, Quorum.DEFAULT));
  }

  private JsonNode update(QuorateClient client, String key, String suffix) throws Throwable {
    Function<Optional<KeyValue>, byte[]> append =
        entry -> (entry.map(KeyValue::text).orElse("") + suffix).getBytes(StandardCharsets.UTF_8);
    form.call(
        client,
        sync -> sync.update(key, append),
        async -> async.update(key, append, Quorum.DEFAULT));
    return Messages.object();
  }

  private JsonNode getAll(QuorateClient client, String key) throws Throwable {
    List<String> keys = List.of(key);
    KeyValue entry =
        form.call(client, sync -> sync.getAll(keys), async -> async.getAll(keys)).get(key);
    return Messages.object().put("value", entry == null ? null : entry.text());
  }

  private JsonNode take(QuorateClient client, String key) throws Throwable {
    List<Operation> batch = List.of(Operation.get(key), Operation.delete(key));
    BatchResult result =
        form.call(
            client, sync -> sync.execute(batch), async -> async.execute(batch, Quorum.DEFAULT));
    return result.readsLost()
        ? Messages.object().put("lost", true)
        : Messages.object().put("value", result.value(0).map(KeyValue::text).orElse(null));
  }

  private JsonNode join(JsonNode command) throws Throwable {
    List<String> sources = new ArrayList<>();
    command.path("sources").forEach(source -> sources.add(source.asText()));
    Function<Transaction, JsonNode> join =
        transaction -> {
          List<String> texts =
              transaction.getAll(sources).values().stream().map(KeyValue::text).toList();
          transaction.put(text(command, "key"), String.join("", texts));
          return Messages.object();
        };
    return form.call(
        client(command),
        sync -> sync.transact(join),
        async -> async.transact(join, Quorum.DEFAULT));
  }

  private JsonNode writeGroups(JsonNode command) throws Throwable {
    List<List<Operation>> groups = new ArrayList<>();
    for (JsonNode items : command.path("groups")) {
      List<Operation> group = new ArrayList<>();
      items.forEach(item -> group.add(operation(item)));
      groups.add(group);
    }
    ObjectNode result = Messages.object();
    ArrayNode results = result.putArray("results");
    try {
      form.call(
              client(command),
              sync -> sync.writeGroups(groups),
              async -> async.writeGroups(groups, Quorum.DEFAULT))
          .forEach(write -> results.addObject().put("revision", write.revision().toString()));
    } catch (GroupsFailedException failed) {
      for (int index = 0; index < groups.size(); index++) {
        WriteResult write = failed.applied().get(index);
        if (write != null) {
          results.addObject().put("revision", write.revision().toString());
        } else {
          Messages.withError(
              results.addObject(), Objects.requireNonNull(failed.failures().get(index)));
        }
      }
    }
    return result;
  }

  private static Operation operation(JsonNode item) {
    String key = text(item, "key");
    return conditional(
        item.has("value") ? Operation.put(key, text(item, "value")) : Operation.check(key), item);
  }

  private static JsonNode list(PrefixCache cache, JsonNode command) {
    Listing range =
        Listing.of(text(command, "prefix"))
            .after(text(command, "after"))
            .end(text(command, "end"))
            .limit(command.path("limit").asLong());
    ObjectNode result = Messages.object();
    ArrayNode keys = result.putArray("keys");
    cache
        .list(command.path("reverse").asBoolean() ? range.reverse() : range)
        .forEach(entry -> keys.add(entry.key()));
    return result;
  }

  private JsonNode list(JsonNode command) throws Throwable {
    Listing all = Listing.of(text(command, "prefix"));
    Optional<Listing> rest = Optional.of(command.path("reverse").asBoolean() ? all.reverse() : all);
    ObjectNode result = Messages.object();
    ArrayNode keys = result.putArray("keys");
    if (form == Form.BLOCKING) {
      client(command).list(rest.get()).forEach(entry -> keys.add(entry.key()));
      return result;
    }
    while (rest.isPresent()) {
      Listing next = rest.get();
      ListingPage page =
          form.call(client(command), sync -> sync.page(next), async -> async.page(next));
      page.entries().forEach(entry -> keys.add(entry.key()));
      rest = page.next();
    }
    return result;
  }

  private Watch watch(JsonNode command) throws Throwable {
    String handle = text(command, "handle");
    String prefix = text(command, "prefix");
    Consumer<List<Event>> listener =
        events -> Messages.send(Messages.withChanges(Messages.from(handle), events));
    Watch watch;
    if (command.hasNonNull("after")) {
      Revision after = Revision.parse(text(command, "after"));
      watch =
          form.call(
              client(command),
              sync -> sync.watch(prefix, after, listener),
              async -> async.watch(prefix, after, listener));
    } else {
      watch = client(command).watch(prefix, listener);
    }
    watch
        .done()
        .exceptionally(
            failure -> {
              Throwable cause = Objects.requireNonNull(failure.getCause());
              Messages.send(Messages.withError(Messages.from(handle), cause));
              return null;
            });
    return watch;
  }

  private PrefixCache cache(JsonNode command) {
    String handle = text(command, "handle");
    PrefixCache cache = client(command).cache(text(command, "prefix"));
    cache.addChangeListener(
        changes ->
            Messages.send(
                Messages.withEntries(
                    Messages.withPreviousValues(Messages.from(handle), changes), cache)));
    return cache;
  }

  private static JsonNode state(AutoCloseable object) {
    ObjectNode state = Messages.object();
    if (object instanceof FencedLock lock) {
      return state.put("held", lock.isHeld()).put("ended", lock.ended().isDone());
    } else if (object instanceof Lease lease) {
      return state.put("held", lease.isAlive()).put("ended", lease.ended().isDone());
    } else if (object instanceof Registration registration) {
      return state.put("held", registration.isHeld());
    } else if (object instanceof DriverTask task) {
      return task.electionState();
    }
    PrefixCache cache = (PrefixCache) object;
    Optional<Long> staleMillis =
        cache.staleSince().map(since -> Duration.between(since, Instant.now()).toMillis());
    state.put("current", staleMillis.isEmpty()).put("stale_ms", staleMillis.orElse(null));
    return Messages.withEntries(state, cache);
  }

  private Lease lease(JsonNode command) {
    String key = text(command, "key");
    Duration ttl = millis(command, "ttl_ms");
    return command.hasNonNull("grace_ms")
        ? client(command).lease(key, ttl, millis(command, "grace_ms"))
        : client(command).lease(key, ttl);
  }

  private Registration register(JsonNode command) {
    Map<String, String> values = Map.of(text(command, "attach"), text(command, "value"));
    return client(command).register(text(command, "key"), millis(command, "ttl_ms"), values);
  }
}
