package io.quorate.log;

import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.directory.DataDirectory;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the cluster identity to the data directory. The write blocks the core's event loop, but
 * happens only about twice in the life of a directory.
 */
public final class ClusterStore implements Predicate<ClusterIdentity> {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterStore.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final DataDirectory directory;
  private final Runnable onStored;
  private boolean failing;
  private long failedNanos;

  public ClusterStore(DataDirectory directory, Runnable onStored) {
    this.onStored = onStored;
    this.directory = directory;
  }

  /** Stores the identity, and returns whether it is durable. */
  @Override
  public boolean test(ClusterIdentity identity) {
    if (failing && System.nanoTime() - failedNanos < RETRY_NANOS) {
      return false;
    }
    try {
      directory.storeCluster(identity);
      failing = false;
      onStored.run();
    } catch (IOException failed) {
      if (!failing) {
        LOG.warn("cannot store the cluster ID, and will try again: {}", failed.toString());
      }
      failing = true;
      failedNanos = System.nanoTime();
    }
    return !failing;
  }
}
