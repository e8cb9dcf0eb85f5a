package io.quorate.it;

import java.time.Duration;

/** A node or a cluster that accepts writes. */
interface Writable {

  Written put(String key, String value, String query);

  Written delete(String key, String query);

  /** The URL of the node that currently receives the writes. */
  String url();

  /** A copy with this timeout for each request. */
  Writable within(Duration limit);
}
