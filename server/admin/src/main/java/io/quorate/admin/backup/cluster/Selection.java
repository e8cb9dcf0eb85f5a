package io.quorate.admin.backup.cluster;

import io.quorate.core.data.Key;

/** The keys with a prefix, or exactly one key. */
public record Selection(Key prefix, boolean exact) {

  public static final Selection ALL = new Selection(Key.of(""), false);

  public boolean contains(Key key) {
    return exact ? key.equals(prefix) : key.startsWith(prefix);
  }
}
