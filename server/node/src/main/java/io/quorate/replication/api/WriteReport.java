package io.quorate.replication.api;

import io.quorate.core.data.Key;
import java.util.List;

/**
 * What a leader remembers about one write.
 *
 * @param confirmed whether the write reached its quorum at some time
 * @param followers which followers have the write now, in the order of the configuration
 */
public record WriteReport(
    long epoch, long version, Key key, int required, boolean confirmed, List<Holder> followers) {

  /** Whether one follower's current process has acknowledged the write. */
  public record Holder(String id, boolean acknowledged) {}

  /** How many followers have the write now. */
  public int acknowledgements() {
    return (int) followers.stream().filter(Holder::acknowledged).count();
  }
}
