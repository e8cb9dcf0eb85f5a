package io.quorate.bench.features;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.util.Set;

/** Uses features through one {@link Interface}. */
interface Driver extends AutoCloseable {

  /**
   * The outcome of one run.
   *
   * @param keysRead how many keys the run has found as expected; ignored if it changes the keys
   */
  record Run(double millis, long keysRead) {}

  /** The features that the interface has. */
  Set<Feature> features();

  Run run(Feature feature, DataSet data) throws CommandException, IOException;

  @Override
  default void close() {}
}
