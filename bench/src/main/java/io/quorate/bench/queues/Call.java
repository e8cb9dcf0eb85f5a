package io.quorate.bench.queues;

import java.time.Duration;
import java.util.List;

/**
 * What is timed: {@code count} concurrent writes, until the last is confirmed.
 *
 * @param kind the job of a {@link QueueDriver}
 * @param bytes of each value
 */
record Call(String title, String kind, WriteQuorum quorum, int count, int bytes) {
  /** Fewer writes than the Python client sends at once. */
  static final Call BURST = new Call("50 puts of 40 kB", "put", WriteQuorum.DEFAULT, 50, 40_000);

  /** The calls that each client repeats beside a bulk load. */
  static final List<Call> BESIDE_LOAD =
      List.of(
          new Call("put of 100 B", "put", WriteQuorum.DEFAULT, 1, 100),
          new Call("put of 100 B, w=majority", "put", WriteQuorum.MAJORITY, 1, 100),
          new Call("put of 10 kB", "put", WriteQuorum.DEFAULT, 1, 10_000),
          new Call("fenced put of 10 kB", "lock", WriteQuorum.DEFAULT, 1, 10_000));

  /** One write of a bulk load. */
  static Call bulk(WriteQuorum quorum) {
    return new Call("the load's put of 100 kB", "put", quorum, 1, 100_000);
  }

  Call with(WriteQuorum other) {
    return new Call(title, kind, other, count, bytes);
  }

  boolean isBurst() {
    return count > 1;
  }

  /** The job that makes a driver repeat this call for so long. */
  String job(Duration length) {
    return kind + " " + quorum.label() + " " + count + " " + bytes + " " + length.toMillis();
  }
}
