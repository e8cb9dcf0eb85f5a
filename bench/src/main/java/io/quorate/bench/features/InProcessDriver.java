package io.quorate.bench.features;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A driver whose runs are timed in the bench's own process. */
abstract class InProcessDriver implements Driver {

  /** Returns {@link Run#keysRead}, after the clock has stopped. */
  interface Tally {
    long keysRead() throws CommandException, IOException;
  }

  /** The timed part of a run. */
  interface Action {
    Tally run() throws CommandException, IOException;
  }

  /** Prepares a run, before the clock starts. */
  interface Setup {
    Action prepare(DataSet data) throws CommandException, IOException;
  }

  /** A run that needs no preparation. */
  interface Call {
    Tally run(DataSet data) throws CommandException, IOException;
  }

  static final Tally NOTHING_READ = () -> 0;

  private final Map<Feature, Setup> setups = new EnumMap<>(Feature.class);

  final void add(Feature feature, Call call) {
    addPrepared(feature, data -> () -> call.run(data));
  }

  final void addPrepared(Feature feature, Setup setup) {
    setups.put(feature, setup);
  }

  @Override
  public final Set<Feature> features() {
    return setups.keySet();
  }

  @Override
  public final Run run(Feature feature, DataSet data) throws CommandException, IOException {
    Action action = Objects.requireNonNull(setups.get(feature)).prepare(data);
    long startNanos = System.nanoTime();
    Tally tally = action.run();
    double millis = (System.nanoTime() - startNanos) / 1e6;
    return new Run(millis, tally.keysRead());
  }
}
