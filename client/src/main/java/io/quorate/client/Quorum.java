package io.quorate.client;

import io.quorate.client.http.Request;

/**
 * How many followers must acknowledge a write, the leader not counted, and optionally in how many
 * zones the write must be.
 */
public final class Quorum {
  /** The cluster's write quorum. */
  public static final Quorum DEFAULT = new Quorum("");

  /** A majority of the nodes, the leader included, and at least a fixed minimum write quorum. */
  public static final Quorum AUTO = new Quorum("auto");

  /** A majority of the followers, which in a cluster of three is both. See {@link #AUTO}. */
  public static final Quorum MAJORITY = new Quorum("majority");

  /** Every follower, so such a write is not confirmed while a follower is down. */
  public static final Quorum ALL = new Quorum("all");

  private final String parameter;

  /** 0 for the cluster's default. */
  private final int zones;

  private Quorum(String parameter) {
    this(parameter, 0);
  }

  private Quorum(String parameter, int zones) {
    this.parameter = parameter;
    this.zones = zones;
  }

  /**
   * This many followers. With 0, a failover can lose a confirmed write. {@link #AUTO} adapts to the
   * size of the cluster instead.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  public static Quorum of(int followers) {
    return parse(Integer.toString(followers));
  }

  /**
   * Parses a number, {@code auto}, {@code majority} or {@code all}.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static Quorum parse(String text) {
    if (!text.matches("[0-9]{1,9}|auto|majority|all")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a number of followers, auto, majority or all");
    }
    return new Quorum(text);
  }

  /**
   * This quorum, with which a write also waits until it is persisted in this many zones, the
   * leader's included. If the cluster has fewer, the write fails with a {@link RejectedException}.
   *
   * @throws IllegalArgumentException if the count is below 1
   */
  public Quorum inZones(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("the number of zones is 1 or more, not " + count);
    }
    return new Quorum(parameter, count);
  }

  Request applyTo(Request request) {
    Request withQuorum = parameter.isEmpty() ? request : request.withParameter("w", parameter);
    return zones > 0 ? withQuorum.withParameter("zones", Integer.toString(zones)) : withQuorum;
  }

  @Override
  public String toString() {
    return (parameter.isEmpty() ? "default" : parameter) + (zones > 0 ? ", zones=" + zones : "");
  }
}
