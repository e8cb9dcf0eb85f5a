package io.quorate.cli;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.UnknownOutcomeException;
import java.util.Set;

/** The exit statuses of the commands that use the client. */
final class ExitStatus {
  static final int OK = 0;

  /** The command has failed, and has changed nothing. */
  static final int FAILED = 1;

  static final int BAD_USAGE = 2;
  static final int NOT_FOUND = 3;
  static final int CONDITION_FAILED = 4;
  static final int UNKNOWN_OUTCOME = 5;
  static final int LOCK_LOST = 6;

  /** As in a shell. */
  static final int CANNOT_RUN = 127;

  private ExitStatus() {}

  static int of(QuorateException failure) {
    if (failure instanceof UnknownOutcomeException) {
      return UNKNOWN_OUTCOME;
    }
    if (failure instanceof RejectedException rejected) {
      return Set.of(400, 413, 414).contains(rejected.status()) ? BAD_USAGE : FAILED;
    }
    return failure instanceof ConditionFailedException ? CONDITION_FAILED : FAILED;
  }
}
