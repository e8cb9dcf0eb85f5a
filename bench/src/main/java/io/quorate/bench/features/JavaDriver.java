package io.quorate.bench.features;

import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.Listing;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.client.Registration;
import io.quorate.client.Watch;
import io.quorate.command.CommandException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The Java client, with its default settings. */
final class JavaDriver extends InProcessDriver {
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final int PAGE_KEYS = 100;

  private final QuorateClient client;

  JavaDriver(QuorateClient client) {
    this.client = client;
    add(Feature.GET, data -> tally(data, client.get(data.key()).stream().toList()));
    add(Feature.PUT, this::put);
    add(Feature.INCREMENT, this::increment);
    add(Feature.UPDATE, this::update);
    add(Feature.LOCK, this::lock);
    add(Feature.BATCH_GET, data -> tally(data, client.getAll(data.keys()).values()));
    add(Feature.BATCH_PUT, this::batchPut);
    add(Feature.TRANSACT, this::transact);
    add(Feature.REGISTER, this::register);
    add(Feature.LIST, this::list);
    add(Feature.LIST_LARGE, this::list);
    add(Feature.COUNT, this::count);
    add(Feature.WATCH, this::watch);
    add(Feature.WATCH_LARGE, this::watch);
    add(Feature.CACHE, this::cache);
    add(Feature.CACHE_RANGE, this::cacheRange);
    add(Feature.GROUPS, this::groups);
    add(Feature.DELETE_PREFIX, this::deletePrefix);
  }

  private static Tally tally(DataSet data, Iterable<KeyValue> entries) {
    return () ->
        data.matches(
            StreamSupport.stream(entries.spliterator(), false).map(KeyValue::value).toList());
  }

  private Tally put(DataSet data) {
    client.put(data.key(), data.value());
    return NOTHING_READ;
  }

  private Tally increment(DataSet data) {
    List<Long> sums = data.keys().stream().map(any -> client.increment(data.key(), 1)).toList();
    return () -> sums.get(sums.size() - 1);
  }

  private Tally update(DataSet data) {
    data.keys().forEach(key -> client.update(key, old -> data.value()));
    return NOTHING_READ;
  }

  private Tally lock(DataSet data) throws CommandException {
    for (String key : data.keys()) {
      try (FencedLock lock = client.lock("lock", TTL)) {
        lock.write(Operation.put(key, data.value()));
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw CommandException.failed("the wait for a lock was interrupted");
      }
    }
    return NOTHING_READ;
  }

  private Tally batchPut(DataSet data) {
    client.batch(data.keys().stream().map(key -> Operation.put(key, data.value())).toList());
    return NOTHING_READ;
  }

  private Tally transact(DataSet data) {
    client.transact(
        transaction -> {
          transaction
              .getAll(data.keys())
              .keySet()
              .forEach(key -> transaction.put(key, data.value()));
          return true;
        });
    return NOTHING_READ;
  }

  /** This client registers only text. */
  private Tally register(DataSet data) {
    String text = new String(data.value(), StandardCharsets.ISO_8859_1);
    Map<String, String> values =
        data.keys().stream().collect(Collectors.toMap(key -> key, key -> text));
    try (Registration registration = client.register("lease", TTL, values)) {
      return registration.isHeld() ? count(data) : NOTHING_READ;
    }
  }

  private Tally list(DataSet data) {
    List<KeyValue> entries = new ArrayList<>();
    client.list(data.prefix()).forEach(entries::add);
    return tally(data, entries);
  }

  private Tally count(DataSet data) {
    long keys = client.count(Listing.of(data.prefix()));
    return () -> keys;
  }

  private Tally watch(DataSet data) throws CommandException {
    List<KeyValue> entries = new ArrayList<>();
    CompletableFuture<Boolean> complete = new CompletableFuture<>();
    try (Watch watch =
        client.watch(
            data.prefix(),
            data.start(),
            events -> {
              events.forEach(event -> entries.add(event.entry()));
              if (entries.size() >= data.keys().size()) {
                complete.complete(true);
              }
            })) {
      CompletableFuture.anyOf(complete, watch.done())
          .orTimeout(Endpoint.RUN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
          .join();
    } catch (CompletionException failed) {
      throw CommandException.failed("the watch has failed: " + failed.getCause());
    }
    return tally(data, entries);
  }

  private Tally cache(DataSet data) {
    try (PrefixCache cache = client.cache(data.prefix())) {
      return () -> tally(data, cache.entries().values()).keysRead();
    }
  }

  private Tally cacheRange(DataSet data) {
    Listing first = Listing.of(data.prefix()).limit(PAGE_KEYS);
    List<KeyValue> entries = new ArrayList<>();
    try (PrefixCache cache = client.cache(data.prefix())) {
      List<KeyValue> page = cache.list(first);
      while (entries.addAll(page)) {
        page = cache.list(first.after(page.get(page.size() - 1).key()));
      }
    }
    return tally(data, entries);
  }

  private Tally groups(DataSet data) {
    client.writeGroups(
        data.keys().stream().map(key -> List.of(Operation.put(key, data.value()))).toList());
    return NOTHING_READ;
  }

  private Tally deletePrefix(DataSet data) {
    client.deletePrefix(data.prefix());
    return NOTHING_READ;
  }
}
