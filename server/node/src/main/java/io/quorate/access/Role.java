package io.quorate.access;

import java.util.Locale;
import java.util.Optional;

/** What the holder of a token may do. Each role includes those before it. */
public enum Role {
  /** Anonymous: only the routes that need no token. */
  NONE,
  /** The state of the cluster, without keys and values. */
  METRICS,
  READ,
  WRITE,
  /** Settings, leadership, snapshots. */
  ADMIN;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses a role name from a file or a command line; empty if there is no such role. */
  public static Optional<Role> parse(String text) {
    for (Role role : values()) {
      if (role != NONE && role.label().equals(text.toLowerCase(Locale.ROOT))) {
        return Optional.of(role);
      }
    }
    return Optional.empty();
  }
}
