package io.quorate.command;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.UnknownOutcomeException;
import java.util.Set;

/** The exit statuses of all commands. */
public final class ExitStatus {
  public static final int OK = 0;

  /** The command has failed. A write with this status has changed nothing. */
  public static final int FAILED = 1;

  public static final int BAD_USAGE = 2;
  public static final int NOT_FOUND = 3;
  public static final int CONDITION_FAILED = 4;
  public static final int UNKNOWN_OUTCOME = 5;
  public static final int LOCK_LOST = 6;

  /** Of a node, and of the commands of server.jar. */
  public static final int JVM_FAILED = 3;

  /** As in a shell. */
  public static final int CANNOT_RUN = 127;

  private ExitStatus() {}

  public static int of(QuorateException failure) {
    if (failure instanceof UnknownOutcomeException) {
      return UNKNOWN_OUTCOME;
    }
    if (failure instanceof RejectedException rejected) {
      return Set.of(400, 413, 414).contains(rejected.status()) ? BAD_USAGE : FAILED;
    }
    return failure instanceof ConditionFailedException ? CONDITION_FAILED : FAILED;
  }
}
