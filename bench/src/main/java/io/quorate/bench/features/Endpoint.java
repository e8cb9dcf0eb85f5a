package io.quorate.bench.features;

import io.quorate.client.http.NodeUrl;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The leader that the drivers use.
 *
 * @param authority the file of the CA to trust; null without TLS
 */
record Endpoint(NodeUrl url, @Nullable Path authority) {

  /** A run that takes longer has failed. */
  static final Duration RUN_TIMEOUT = Duration.ofMinutes(1);
}
