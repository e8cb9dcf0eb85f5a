package io.quorate.events;

import java.util.Locale;

/** The fields that only some kinds of events have. */
public enum Detail {
  EPOCH(Type.NUMBER),
  VOTES(Type.NUMBER),
  NEEDED(Type.NUMBER),
  DURATION_MS(Type.NUMBER),
  ONGOING(Type.FLAG),
  ESTIMATED(Type.FLAG),
  CAUSE(Type.TEXT),
  CANDIDACY(Type.TEXT),
  CANDIDATE(Type.TEXT),
  LEADER(Type.TEXT),
  FOLLOWER(Type.TEXT),
  MEMBER(Type.TEXT),
  SETTING(Type.TEXT),
  FROM(Type.TEXT),
  TO(Type.TEXT),
  PROBLEM(Type.TEXT),
  OPERATION(Type.TEXT),
  KEY(Type.TEXT),
  REVISION(Type.TEXT),
  OUTCOME(Type.TEXT),
  REQUEST(Type.TEXT),
  PREFIX(Type.TEXT),
  DELETED(Type.NUMBER),
  REVERT_TO(Type.TEXT),
  CONTINUED(Type.FLAG),
  UNFINISHED(Type.FLAG),
  SUMMARY(Type.FLAG),
  CLIENT(Type.CLIENT);

  /** What a value is: a {@code Long}, {@code Boolean}, {@code String} or {@code Client}. */
  public enum Type {
    NUMBER,
    FLAG,
    TEXT,
    CLIENT
  }

  private final Type type;

  Detail(Type type) {
    this.type = type;
  }

  public Type type() {
    return type;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
