package io.quorate.http.exchange;

import io.quorate.access.Role;

/**
 * The permission that a route requires: a role, and access to the keys that the route reads or
 * writes. A token may be restricted to a key prefix.
 */
public enum Permission {
  NOTHING(Role.NONE, Keys.NONE),
  /** For cluster state, which contains no keys or values. */
  METRICS(Role.METRICS, Keys.NONE),
  /** For a key in the path. */
  READ_KEY(Role.READ, Keys.IN_PATH),
  /** For the keys that begin with the parameter {@code prefix}. */
  READ_KEYS(Role.READ, Keys.IN_QUERY),
  /** For a key that the action itself resolves and checks against the caller's prefix. */
  READ_FOUND_KEY(Role.READ, Keys.FOUND),
  READ_ALL(Role.READ, Keys.ALL),
  WRITE_KEY(Role.WRITE, Keys.IN_PATH),
  /** For the keys that begin with the parameter {@code prefix}. */
  WRITE_KEYS(Role.WRITE, Keys.IN_QUERY),
  /** For keys in the body, which the action itself checks against the caller's prefix. */
  WRITE_FOUND_KEYS(Role.WRITE, Keys.FOUND),

  ADMIN(Role.ADMIN, Keys.ALL),
  /** For peers only. */
  NODE(Role.ADMIN, Keys.ALL);

  /** Where a request specifies its keys. */
  public enum Keys {
    NONE,
    IN_PATH,
    IN_QUERY,
    FOUND,
    ALL
  }

  private final Role role;
  private final Keys keys;

  Permission(Role role, Keys keys) {
    this.role = role;
    this.keys = keys;
  }

  public Role role() {
    return role;
  }

  public Keys keys() {
    return keys;
  }
}
