package io.quorate.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * One client's claim to a lock.
 *
 * @param content what the lock's key holds for this claim: a line that is unique to it, and then
 *     the application's value, if there is one
 */
record LockClaim(String name, String content, Duration ttl, Quorum quorum) {

  private static final Pattern FIRST_LINE =
      Pattern.compile("\\Alock [-0-9a-f]{36} of process [0-9]+(?:\n|\\z)");

  static LockClaim of(String name, String value, Duration ttl, Quorum quorum) {
    checkTtl(ttl);
    String owner = "lock " + UUID.randomUUID() + " of process " + ProcessHandle.current().pid();
    return new LockClaim(name, value.isEmpty() ? owner : owner + '\n' + value, ttl, quorum);
  }

  static void checkTtl(Duration ttl) {
    if (ttl.compareTo(Duration.ofSeconds(1)) < 0 || ttl.toDays() > 365) {
      throw new IllegalArgumentException(
          "the time to live of a lock is from a second to a year, not " + ttl);
    }
  }

  /**
   * The application's value in a lock's key; all of it if another kind of client has written it.
   */
  static String valueOf(KeyValue entry) {
    return FIRST_LINE.matcher(entry.text()).replaceFirst("");
  }

  Operation put() {
    return Operation.put(name, content).ttl(ttl);
  }

  Operation check() {
    return Operation.check(name).ifValue(content);
  }

  boolean owns(KeyValue entry) {
    return Arrays.equals(entry.value(), content.getBytes(StandardCharsets.UTF_8));
  }
}
