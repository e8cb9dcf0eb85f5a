package io.quorate.bench.features;

import io.quorate.bench.features.Effect.Contents;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prepares a cluster's keys for each run, and checks the run's result. Neither is timed. */
final class Fixture {
  private static final String ROOT = "data/";

  private record Prepared(Contents contents, Size size, DataSet data) {}

  private final QuorateClient client;
  private final Variant variant;

  /** Each data set has a new prefix, so that its history has only its own writes. */
  private int dataSets;

  /** What the cluster holds; null if a run may have changed it. */
  private @Nullable Prepared prepared;

  Fixture(QuorateClient client, Variant variant) {
    this.client = client;
    this.variant = variant;
  }

  /**
   * Runs a feature once, and returns its milliseconds.
   *
   * @throws CommandException if the run fails, or its result is wrong
   */
  double time(Driver driver, Feature feature, Size size) throws CommandException {
    Effect effect = feature.effect;
    try {
      Prepared before = prepare(effect.before, size);
      prepared = null;
      Driver.Run run = driver.run(feature, before.data());
      if (effect.changesKeys()) {
        checkStored(effect.after, before.data());
      } else {
        check("read", run.keysRead(), size.keys());
        prepared = effect == Effect.LEAVES_NOTHING ? null : before;
      }
      return run.millis();
    } catch (IOException | QuorateException failed) {
      throw CommandException.failed(failed.toString());
    }
  }

  private Prepared prepare(Contents contents, Size size) {
    Prepared last = prepared;
    if (last != null && last.contents() == contents && last.size().equals(size)) {
      return last;
    }
    prepared = null;
    client.deletePrefix(ROOT);
    Revision start = client.delete(ROOT).revision();
    String prefix = ROOT + ++dataSets + "/";
    List<String> keys = DataSet.keys(prefix, size.keys());
    byte[] value = variant.value(size.valueBytes());
    DataSet data = new DataSet(prefix, keys, value, start, start);
    if (contents != Contents.EMPTY) {
      data = new DataSet(prefix, keys, value, start, write(data, value));
    }
    if (contents == Contents.OVERWRITTEN) {
      byte[] other = value.clone();
      other[other.length - 1]++;
      write(data, other);
    }
    return new Prepared(contents, size, data);
  }

  /** Gives all keys this value, and returns the last revision. */
  Revision write(DataSet data, byte[] value) {
    Revision last = data.start();
    for (List<String> keys : data.batches()) {
      List<Operation> puts = keys.stream().map(key -> Operation.put(key, value)).toList();
      // As JSON, the largest value would exceed the limit of a batch.
      last = (puts.size() == 1 ? client.write(puts.get(0)) : client.batch(puts)).revision();
    }
    return last;
  }

  private void checkStored(Contents expected, DataSet data) throws CommandException {
    List<byte[]> values = new ArrayList<>();
    for (KeyValue entry : client.list(data.prefix())) {
      values.add(entry.value());
    }
    int keys = expected == Contents.EMPTY ? 0 : data.keys().size();
    check("left", data.matches(values), keys);
  }

  private static void check(String verb, long found, long expected) throws CommandException {
    if (found != expected) {
      throw CommandException.failed(
          "the run has " + verb + " " + found + " keys with the right value, not " + expected);
    }
  }
}
