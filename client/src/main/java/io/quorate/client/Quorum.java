package io.quorate.client;

import io.quorate.client.http.Request;

/** How many followers must acknowledge a write. The leader is not counted. */
public final class Quorum {
  /** The cluster's write quorum. */
  public static final Quorum DEFAULT = new Quorum("");

  public static final Quorum MAJORITY = new Quorum("majority");
  public static final Quorum ALL = new Quorum("all");

  private final String parameter;

  private Quorum(String parameter) {
    this.parameter = parameter;
  }

  public static Quorum of(int followers) {
    return parse(Integer.toString(followers));
  }

  /** Parses a number, {@code majority} or {@code all}. */
  public static Quorum parse(String text) {
    if (!text.matches("[0-9]{1,9}|majority|all")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a number of followers, majority or all");
    }
    return new Quorum(text);
  }

  Request applyTo(Request request) {
    return parameter.isEmpty() ? request : request.withParameter("w", parameter);
  }

  @Override
  public String toString() {
    return parameter.isEmpty() ? "default" : parameter;
  }
}
