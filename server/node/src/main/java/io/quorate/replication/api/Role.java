package io.quorate.replication.api;

import java.util.Locale;

/** A node's role in its cluster. */
public enum Role {
  LEADER,
  FOLLOWER;

  /** The role's name in the configuration and the status. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
