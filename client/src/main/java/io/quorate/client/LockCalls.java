package io.quorate.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The requests of a lock. Each has a connection to itself, so that no other call can delay it. */
record LockCalls(Calls calls, Caller caller, Duration timeout) {
  Optional<KeyValue> get(String key) {
    return caller.run(calls.get(key), timeout);
  }

  /** The operation must have a condition on the lock's key. */
  WriteResult write(Operation operation, Quorum quorum) {
    return caller.run(calls.write(operation, quorum).guardedByLock(), timeout);
  }

  /** One of the operations must have a condition on the revision of the lock's key. */
  WriteResult batch(List<Operation> operations, Quorum quorum) {
    return caller.run(calls.batch(operations, quorum).guardedByLock(), timeout);
  }
}
