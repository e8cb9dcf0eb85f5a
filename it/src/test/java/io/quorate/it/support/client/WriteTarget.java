package io.quorate.it.support.client;

import java.time.Duration;

/** A node or a cluster that accepts writes. */
public interface WriteTarget {

  WriteResult put(String key, String value, String query);

  WriteResult delete(String key, String query);

  /** The URL of the node that currently receives the writes. */
  String url();

  /** A copy with this timeout for each request. */
  WriteTarget withTimeout(Duration limit);
}
