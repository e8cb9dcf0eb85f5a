package io.quorate.cluster;

import java.util.List;

/**
 * What this release sends and accepts only for the nodes and clients of release 1.6. Those guard
 * against releases that lack a feature, so they must be told that every feature is there.
 */
public final class LastRelease {

  /** Unless these fields of the status are true, a client falls back to slower requests. */
  public static final List<String> STATUS_FLAGS = List.of("transactions", "write_lists");

  /** Unless this field of a node's events is true, the command line warns of missing events. */
  public static final String EVENTS_FLAG = "records_requests";

  /** The {@code ttl} that a client sends with a {@code lease}. It means no {@code ttl}. */
  public static final String TTL_WITH_LEASE = "lease";

  private LastRelease() {}

  /** The prefixes that a client puts before the value of a parameter. They mean nothing. */
  public enum Prefix {
    /** Before {@code w}, in a query with {@code zones}. */
    ZONED("zoned:"),
    /** Before {@code ttl}, in a query with {@code grace}. */
    GRACED("graced:"),
    /** Before the {@code limit} of a listing. */
    RANGED("ranged:");

    private final String text;

    Prefix(String text) {
      this.text = text;
    }

    public String removeFrom(String value) {
      return value.startsWith(text) ? value.substring(text.length()) : value;
    }
  }
}
